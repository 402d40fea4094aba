import { beforeAll, expect, test } from 'vitest';
import { extraImages } from '../../../labs/cluster/images/extra/index.ts';
import { Kernel, SECOND, Stream, type Process } from '../../../labs/cluster/kernel/index.ts';
import { ContainerRoot, Machine } from '../../../labs/cluster/machine/index.ts';

class Sink extends Stream {
  text = '';
  override *write(text: string) {
    this.text += text;
    return undefined;
  }
}

const kernel = new Kernel('mysql');
const at = { name: 'worker-1', addresses: ['10.0.0.31'], programs: new Map() };
const machine = new Machine(kernel, at);
const image = extraImages.get('docker.io/library/mysql:latest')!;
let isolation: ContainerRoot;

function start(line: string, env = {}): { process: Process; out: Sink } {
  const out = new Sink();
  const argv = line.split(' ').map((word) => word.replace('select+1', 'select 1'));
  const program = isolation.findProgram(argv[0]!, '/', '/usr/bin:/usr/local/bin')!.program;
  const streams = [out, out, out] as const;
  return { process: machine.spawn({ program, argv, env, streams, isolation }), out };
}

/** Runs a client command, and returns its output followed by its exit code. */
function ask(line: string): string {
  const { out, process } = start(line);
  kernel.run(kernel.nowUs + SECOND / 10);
  return `${out.text}${process.exit?.code}`;
}

beforeAll(() => {
  machine.powerOn();
  isolation = new ContainerRoot({
    machine,
    hostName: 'db',
    netns: machine.netns,
    mounts: [],
    image,
  });
  start([...image.entrypoint, '--character-set-server=utf8mb4'].join(' '), {
    MYSQL_ROOT_PASSWORD: 'secret',
  });
});

test('during initialization the server listens only on its Unix socket', () => {
  kernel.run(3 * SECOND);
  expect(ask('mysqladmin ping')).toMatch(/through socket '.*' \(2\)'\n.* exists!\n1$/);
  kernel.run(6 * SECOND);
  expect(ask('mysqladmin ping -h localhost')).toBe('mysqld is alive\n0');
  expect(ask('mysqladmin ping -h 127.0.0.1')).toMatch(/server on '127.0.0.1:3306' \(111\)'/);
});

const denied = (using: string): string =>
  `Access denied for user 'root'@'localhost' (using password: ${using})`;
const warning = (name: string): string =>
  `${name}: [Warning] Using a password on the command line interface can be insecure.\n`;
const failed = (host: string): string => `mysqladmin: connect to server at '${host}' failed\n`;

test.each([
  ['mysqladmin ping', `${failed('localhost')}error: '${denied('NO')}'\n0`],
  ['mysqladmin ping -h 127.0.0.1', `${failed('127.0.0.1')}error: '${denied('NO')}'\n0`],
  ['mysqladmin -h 127.0.0.1 -u root -psecret ping', `${warning('mysqladmin')}mysqld is alive\n0`],
  ['mysqladmin ping --user root --password=secret', `${warning('mysqladmin')}mysqld is alive\n0`],
  ['mysql -psecret --execute=select+1', `${warning('mysql')}1\n1\n0`],
  ['mysql -h 127.0.0.1 -pwrong', `${warning('mysql')}ERROR 1045 (28000): ${denied('YES')}\n1`],
])('once the server is up, it checks the credentials of `%s`', (line, expected) => {
  kernel.run(15 * SECOND);
  expect(ask(line)).toBe(expected);
});

/**
 * Starts a server with these environment variables. Returns its output after 15 s, followed by its
 * exit code, or by `runs` if it is still running.
 */
function tryVariables(env: Record<string, string>, secret?: string): string {
  const netns = machine.addNamespace(`10.244.1.${++databases}`);
  isolation = new ContainerRoot({ machine, hostName: 'db', netns, mounts: [], image });
  if (secret !== undefined) {
    isolation.files.makeDirectory('/run/secrets', true);
    isolation.files.write('/run/secrets/root', secret);
  }
  const { out, process } = start('docker-entrypoint.sh mysqld', env);
  kernel.run(kernel.nowUs + 15 * SECOND);
  return `${out.text}${process.exit?.code ?? 'runs'}`;
}
let databases = 1;

test.each([
  [
    { MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: 'root', MYSQL_PASSWORD: 'a' },
    /\[ERROR\] .*: MYSQL_USER="root", MYSQL_USER and .* root user\n {4}Remove .*:\n[^]*1$/,
  ],
  [
    { MYSQL_ROOT_PASSWORD: 'a', MYSQL_ROOT_PASSWORD_FILE: '/run/secrets/root' },
    /\[ERROR\] .*: Both MYSQL_\w+ and MYSQL_\w+_FILE are set \(but are exclusive\)\n1$/,
  ],
  [
    { MYSQL_ROOT_PASSWORD_FILE: '/run/secrets/root' },
    /started\.\n\S+\.sh: line 39: \/run\/secrets\/root: No such file or directory\n1$/,
  ],
  [
    { MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: 'shop' },
    /\[Warn\] \[Entrypoint\]: MYSQL_USER specified, but missing MYSQL_PASSWORD;[^]*runs$/,
  ],
])('handles the environment %j like the real entrypoint script', (env, expected) => {
  expect(tryVariables(env)).toMatch(expected);
});

test('the root password can come from a file, or be generated and logged', () => {
  const env = { MYSQL_ROOT_PASSWORD_FILE: '/run/secrets/root' };
  expect(tryVariables(env, 'hidden\n')).toMatch(/runs$/);
  expect(ask('mysql -phidden --execute=select+1')).toMatch(/1\n1\n0$/);

  const log = tryVariables({ MYSQL_RANDOM_ROOT_PASSWORD: 'yes' });
  const [, drawn] = /GENERATED ROOT PASSWORD: (\S{32})\n/.exec(log) ?? [];
  expect(ask(`mysql -p${drawn} --execute=select+1`)).toMatch(/1\n1\n0$/);
  expect(ask('mysql --execute=select+1')).toMatch(/Access denied/);
});
