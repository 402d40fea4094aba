/**
 * A minimal Redis: string keys in memory, saved to `/data`, and `redis-cli` to talk to it.
 *
 * It exists to show what happens to data when a pod is replaced. Like the real server, it saves on
 * `SAVE` and on SIGTERM, and after every write with `--appendonly yes`.
 *
 * It supports only the commands in commands.ts, with no expiry, replication or periodic snapshots.
 * Its files hold JSON, and clients send whole messages rather than RESP.
 *
 * Sources: the image docker.io/library/redis; Redis 8 src/server.c, src/redis-cli.c
 */
import type { Program } from '../../kernel/index.ts';
import { processEnvironmentOf, type Image } from '../../machine/index.ts';
import { commonProgramNames, machinePrograms } from '../machine-programs.ts';
import { redisCli } from './cli.ts';
import { makeServer } from './server.ts';

const BIN = '/usr/local/bin';

/**
 * The image's entrypoint. It runs redis-server if the first argument is missing, an option or a
 * `.conf` file. Otherwise it runs the first argument as a program.
 */
const entrypoint: Program = function* (process, [, ...args], env) {
  const words = /^-|\.conf$|^$/.test(args[0] ?? '') ? ['redis-server', ...args] : args;
  const found = processEnvironmentOf(process).findProgram(words[0]!, process.cwd, env['PATH']);
  if (found) return yield* found.program(process, words, env);
  yield* process.warn(`${BIN}/docker-entrypoint.sh: exec: ${words[0]}: not found\n`);
  return 127;
};

export function makeRedis(version: string): Image {
  return {
    programs: new Map([
      [`${BIN}/docker-entrypoint.sh`, entrypoint],
      [`${BIN}/redis-server`, makeServer(version)],
      [`${BIN}/redis-cli`, redisCli],
      ...machinePrograms('/usr/bin', [...commonProgramNames, 'bash', 'getent']),
    ]),
    files: {},
    version,
    size: 52_400_000,
    entrypoint: ['docker-entrypoint.sh'],
    command: ['redis-server'],
    workingDir: '/data',
  };
}
