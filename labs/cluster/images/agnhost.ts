import { respond, serveHttp, type HttpStream } from '../net/http/http.ts';
import { httpDate } from '../net/http/date.ts';
import { flag, parseDuration, parseFlags, type Flag, type ParsedFlags } from '../flags/index.ts';
import {
  calendarTime,
  Condition,
  exitStatus,
  formatRfc3339,
  Listener,
  makePipe,
  never,
  NullStream,
  SECOND,
  sleep,
  wait,
  type Process,
  type Program,
  type Signal,
  type Task,
} from '../kernel/index.ts';
import { processEnvironmentOf, type Image } from '../machine/index.ts';
import { commonProgramNames, machinePrograms } from './machine-programs.ts';
import { wget } from './wget.ts';

interface Command {
  readonly flags: readonly Flag[];
  readonly run: (process: Process, flags: ParsedFlags) => Task<number>;
}

const commands: Readonly<Record<string, Command>> = {
  liveness: { flags: [], run: serveLiveness },
  netexec: {
    flags: [
      flag('http-port', 'int64', '8080', 'HTTP Listen Port'),
      flag('udp-port', 'int64', '8081', 'UDP Listen Port'),
    ],
    run: serveEndpoints,
  },
  pause: { flags: [], run: pause },
  'serve-hostname': {
    flags: [flag('port', 'int64', '9376', 'Port number.')],
    run: serveHostname,
  },
};

/**
 * The multi-purpose binary of Kubernetes' end-to-end tests and tutorials. Only the four subcommands
 * above are modelled, without UDP.
 *
 * @see kubernetes test/images/agnhost
 */
const agnhost: Program = function* (process, argv) {
  // Go's runtime exits on a SIGTERM that the program doesn't handle (runtime/signal_unix.go).
  process.onSignal('SIGTERM', () => process.end({ code: 2 }));
  const [name, ...words] = argv.slice(1);
  const command = name === undefined ? undefined : commands[name];
  if (command === undefined) {
    const known = Object.keys(commands).join(', ');
    yield* process.warn(`Error: "${name ?? ''}" is not part of this lab. Available: ${known}\n`);
    return 1;
  }
  const flags = parseFlags(words, command.flags);
  if (typeof flags !== 'string') return yield* command.run(process, flags);
  yield* process.warn(`Error: ${flags}\n`);
  return 1;
};

export const agnhostImage: Image = {
  programs: new Map([
    ['/agnhost', agnhost],
    ...machinePrograms('/bin', [...commonProgramNames, 'bash']),
    ...machinePrograms('/usr/bin', ['curl', 'dig', 'free', 'getent', 'nc', 'nslookup']),
    ...machinePrograms('/bin', ['ping', 'ps']),
    ['/usr/bin/wget', wget],
  ]),
  files: {},
  size: 53_640_000,
  entrypoint: ['/agnhost'],
  command: ['pause'],
};

function* pause(process: Process): Task<number> {
  yield* process.print('Paused\n');
  return (yield* waitForSignal(process, ['SIGINT', 'SIGTERM'])) === 'SIGINT' ? 1 : 2;
}

function* waitForSignal(process: Process, signals: readonly Signal[]): Task<Signal> {
  const signalled = new Condition();
  let which: Signal = 'SIGTERM';
  for (const signal of signals) {
    process.onSignal(signal, () => {
      which = signal;
      signalled.notify();
    });
  }
  yield* wait(signalled.changed);
  return which;
}

function* serveHostname(process: Process, { values }: ParsedFlags): Task<number> {
  const { name } = processEnvironmentOf(process);
  const port = Number(values.get('port'));
  const listener = yield* listen(process, port);
  if (listener === undefined) return 1;
  serveHttp(process, listener, function* (stream) {
    yield* note(process, `HTTP request from ${clientOf(stream)}`);
    answer(process, stream, 200, name);
  });
  yield* note(process, `Serving on port ${port}.`);
  yield* waitForSignal(process, ['SIGTERM']);
  yield* note(process, 'Shutting down after receiving signal: terminated.');
  return 0;
}

/** Serves a `/healthz` that starts failing after ten seconds, to demonstrate liveness probes. */
function* serveLiveness(process: Process): Task<number> {
  const listener = yield* listen(process, 8080);
  if (listener === undefined) return 1;
  serveHttp(process, listener, function* (stream) {
    const seconds = (process.nowUs - process.startedAtUs) / SECOND;
    const path = stream.request?.path.replace(/\?.*/s, '');
    if (path === '/started') answer(process, stream, 200, `${seconds}s`);
    else if (path !== '/healthz') answer(process, stream, 404, '404 page not found\n');
    else if (seconds > 10) answer(process, stream, 500, `error: ${seconds}`);
    else answer(process, stream, 200, 'ok');
  });
  return yield* wait(never);
}

function* serveEndpoints(process: Process, { values }: ParsedFlags): Task<number> {
  const port = Number(values.get('http-port'));
  yield* note(process, `Started HTTP server on port ${port}`);
  const listener = yield* listen(process, port);
  if (listener === undefined) return 1;
  serveHttp(process, listener, (stream) => answerEndpoint(process, stream));
  return yield* wait(never);
}

function* answerEndpoint(process: Process, stream: HttpStream): Task<void> {
  const [path = '/', query = ''] = (stream.request?.path ?? '/').split(/\?(.*)/s);
  const value = (name: string): string => {
    const found = query.split('&').find((pair) => pair.startsWith(`${name}=`)) ?? '';
    const text = found.slice(name.length + 1).replace(/\+/g, ' ');
    return text.replace(/(?:%[0-7][\dA-F])+/gi, decodeURIComponent);
  };
  const logRequest = (text: string): Task<void> => note(process, `GET ${text}`);
  const reply = (status: number, text: string): boolean => answer(process, stream, status, text);
  switch (path) {
    case '/hostname':
    case '/hostName':
      yield* logRequest(path);
      return void reply(200, processEnvironmentOf(process).name);
    case '/clientip':
      yield* logRequest(path);
      return void reply(200, clientOf(stream));
    case '/healthz':
      yield* logRequest(path);
      return void reply(200, '');
    case '/echo':
      yield* logRequest(`/echo?msg=${value('msg')}&code=${value('code')}`);
      return void reply(Number(value('code')) || 200, value('msg'));
    case '/shell': {
      const command = value('shellCommand') || value('cmd');
      yield* logRequest(`/shell?cmd=${command}`);
      return void reply(200, JSON.stringify(yield* runShell(process, command)));
    }
    case '/shutdown':
      yield* logRequest(path);
      return process.end({ code: 0 });
    case '/exit':
      yield* logRequest(
        `/exit?code=${value('code')}&timeout=${value('timeout')}&wait=${value('wait')}`,
      );
      yield* sleep(parseDuration(value('wait')) ?? 0);
      return process.end({ code: Number(value('code')) || 0 });
    default: {
      yield* logRequest('/');
      const now = formatRfc3339(process.wallUs, 6).replace('T', ' ').replace('Z', '');
      const since = ((process.nowUs - process.startedAtUs) / SECOND).toFixed(9);
      return void reply(200, `NOW: ${now} +0000 UTC m=+${since}`);
    }
  }
}

function* runShell(process: Process, command: string): Task<Record<string, string>> {
  const { program } = processEnvironmentOf(process).findProgram('/bin/sh', '/')!;
  const { reader, writer } = makePipe();
  reader.retain();
  const { env, host } = process;
  const streams = [new NullStream(), writer, writer];
  const argv = ['/bin/sh', '-c', command];
  const child = host.spawn({ program, argv, env, streams, parent: process });
  let output = '';
  for (let text = yield* reader.read(); text !== ''; text = yield* reader.read()) output += text;
  const code = exitStatus(yield* wait(child.exited));
  reader.release();
  return {
    ...(code !== 0 && { error: `exit status ${code}` }),
    ...(output !== '' && { output }),
  };
}

function* listen(process: Process, port: number): Task<Listener | undefined> {
  const listener = Listener.open(process, port);
  if (typeof listener !== 'string') return listener;
  yield* note(process, `listen tcp :${port}: bind: address already in use`);
  return undefined;
}

function answer(process: Process, stream: HttpStream, status: number, body: string): boolean {
  const headers = {
    Date: httpDate(process.wallUs),
    'Content-Length': String(body.length),
    ...(body !== '' && { 'Content-Type': 'text/plain; charset=utf-8' }),
  };
  return respond(stream, status, headers, body);
}

function clientOf({ link }: HttpStream): string {
  const { address, port } = link.connection.remote;
  return `${address}:${port}`;
}

/** Logs in the format of Go's `log` package: `2026/11/02 08:00:01 GET /hostname`. */
function note(process: Process, text: string): Task<void> {
  const { day, hour, minute, month, second, year } = calendarTime(process.wallUs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const date = [year, two(month), two(day)].join('/');
  return process.warn(`${date} ${[hour, minute, second].map(two).join(':')} ${text}\n`);
}
