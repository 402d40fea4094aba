import { formatRfc3339, MILLISECOND, never, wait, type Program } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';
import { respond, serveHttp } from '../../net/http/http.ts';
import { listenTcp } from '../../net/http/listen.ts';
import { commonProgramNames, machinePrograms } from '../machine-programs.ts';
import { wget } from '../wget.ts';

const PORT = 8080;

/**
 * The web server of the Kubernetes Basics tutorial. Like the real one, it doesn't handle SIGTERM,
 * so its pods take the whole grace period to terminate.
 *
 * The image's `node` isn't a JavaScript interpreter. It runs a built-in server when given
 * `server.js`, and rejects any other script.
 */
export function makeBootcamp(version: number): Image {
  const node: Program = function* (process, [, script], { HOSTNAME: host = '' }) {
    const listener = /^\/?server\.js$/.test(script ?? '')
      ? listenTcp(process, ['0.0.0.0'], PORT)
      : 'in this lab, this image can only run server.js';
    if (typeof listener === 'string') {
      yield* process.warn(`node: ${listener}\n`);
      return 1;
    }
    const now = (): string => formatRfc3339(process.wallUs, 3);
    let requests = 0;
    serveHttp(process, listener, function* (stream) {
      const uptime = Math.floor((process.nowUs - process.startedAtUs) / MILLISECOND) / 1_000;
      const counts = `Total Requests: ${++requests} | App Uptime: ${uptime} seconds`;
      yield* process.print(`Running On: ${host} | ${counts} | Log Time: ${now()}\n`);
      const body = `Hello Kubernetes bootcamp! | Running on: ${host} | v=${version}\n`;
      respond(stream, 200, { 'Content-Type': 'text/plain' }, body);
    });
    yield* process.print(
      `Kubernetes Bootcamp App Started At: ${now()} | Running On:  ${host} \n\n`,
    );
    return yield* wait(never);
  };
  return {
    programs: new Map([
      ['/usr/local/bin/node', node],
      ['/usr/bin/wget', wget],
      ...machinePrograms('/usr/bin', [...commonProgramNames, 'bash', 'curl', 'getent', 'ps']),
    ]),
    files: {
      '/server.js':
        '// The lab simulates this server, so editing this file has no effect.\n' +
        `// It listens on port ${PORT}, logs each request, and answers with a greeting,\n` +
        `// the pod's name and "v=${version}".\n`,
    },
    size: 83_642_968,
    entrypoint: [],
    command: ['node', 'server.js'],
    environment: { NPM_CONFIG_LOGLEVEL: 'info', NODE_VERSION: '6.3.1' },
  };
}
