import type { Environment, Process, Task } from '../../cluster/kernel/index.ts';
import {
  EtcdClient,
  etcdReleaseOf,
  type EtcdClientOptions,
  type EtcdRelease,
} from '../../cluster/client/etcd/index.ts';
import type { Credentials } from '../../cluster/net/tls/files.ts';
import { formatZap, type ZapLevel, type ZapValue } from '../../cluster/logging/zap.ts';
import { EXIT, Failure } from './failure.ts';
import {
  globalFlags,
  parseBool,
  parseDuration,
  sizeFlags,
  type Flag,
  type ParsedFlags,
} from './flags.ts';
import { PasswordPrompt } from './password.ts';
import { makePrinter, type Printer } from './printer.ts';
import { readTls } from './tls-files.ts';

export { EXIT, Failure };

/** The innermost frames of real etcdctl's stack trace. The others vary by command. */
const STACK =
  'go.etcd.io/etcd/pkg/flags.verifyEnv\n\tgo.etcd.io/etcd/pkg/flags/flag.go:85\n' +
  'go.etcd.io/etcd/pkg/flags.SetPflagsFromEnv\n\tgo.etcd.io/etcd/pkg/flags/flag.go:63';

/**
 * What a running command needs: flags merged with the environment, a client and a printer.
 *
 * @see etcd etcdctl/ctlv3/command/global.go
 */
export class Context {
  readonly process: Process;
  readonly release: EtcdRelease;
  readonly env: Environment;
  readonly args: readonly string[];
  readonly flags: ParsedFlags;
  /** Text buffered for stderr until the next `flush`. */
  warnings = '';
  readonly #inherited: readonly Flag[];
  #values: Map<string, string>;
  #tls: Credentials | undefined;

  constructor(process: Process, env: Environment, flags: ParsedFlags, inherited: readonly Flag[]) {
    this.process = process;
    this.release = etcdReleaseOf(process);
    this.env = env;
    this.args = flags.args;
    this.flags = flags;
    this.#values = new Map(flags.values);
    this.#inherited = [...globalFlags[this.release.name], ...inherited];
  }

  text(name: string): string {
    return this.#values.get(name) ?? '';
  }

  flag(name: string): boolean {
    return parseBool(this.text(name)) === true;
  }

  number(name: string): number {
    return Number(this.text(name));
  }

  get endpoints(): readonly string[] {
    const lists = this.process.kernel.settings.hasExactTools && this.flags.all.get('endpoints');
    return (lists ? lists.join() : this.text('endpoints')).split(',').filter(Boolean);
  }

  /** The deadline for a call that starts now, from `--command-timeout`. */
  deadline(): { readonly deadlineUs: number } {
    const timeoutUs = parseDuration(this.text('command-timeout')) ?? 0;
    return { deadlineUs: this.process.nowUs + timeoutUs };
  }

  /**
   * Applies `ETCDCTL_…` variables to the global flags, loads the TLS files and creates the printer.
   *
   * Fails if a flag and its variable are both set, a TLS file is invalid, or the format is unknown.
   */
  prepare(): Printer | Failure {
    for (const { name } of this.#inherited) {
      const variable = `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`;
      const value = this.env[variable];
      if (value === undefined || value === '') continue;
      if (this.flags.changed.has(name)) {
        const message =
          'conflicting environment variable is shadowed by corresponding command-line flag ' +
          '(either unset environment variable or disable flag))';
        const fields = { 'environment-variable': variable, stacktrace: STACK };
        this.log('fatal', 'flags/flag.go:85', message, fields);
        return new Failure('', EXIT.error);
      }
      this.#values.set(name, value);
    }
    this.#warnUnknownVariables();
    const limit = sizeFlags.find(({ name }) => this.number(name) !== 0);
    if (limit) return new Failure(`--${limit.name} is not part of this lab`, EXIT.badFeature);
    const tls = readTls(this);
    if (tls instanceof Failure) return tls;
    this.#tls = tls;
    const format = this.text('write-out');
    return makePrinter(format, this.flag('hex'), this.release) ?? badFormat(format);
  }

  client(endpoints = this.endpoints, loggerName = 'etcd-client'): EtcdClient {
    return new EtcdClient(this.process, {
      endpoints,
      loggerName,
      log: (line) => {
        this.warnings += line;
        this.process.go(this.flush());
      },
      tls: this.#tls,
      ...this.#login(),
      keepalive: {
        timeUs: parseDuration(this.text('keepalive-time')) ?? 0,
        timeoutUs: parseDuration(this.text('keepalive-timeout')) ?? 0,
      },
    });
  }

  /** A client for a maintenance call to each endpoint in turn. Its warnings name its target. */
  clients(): (endpoint: string) => EtcdClient {
    if (this.release.hasRevisedOutput) return (endpoint) => this.client([endpoint]);
    const client = this.client();
    return () => client;
  }

  /** Prompts for a password before the command runs, if a user was given without one. */
  *askPassword(): Task<void> {
    const user = this.text('user') || (this.env['ETCDCTL_USER'] ?? '');
    const isKnown = this.text('password') || this.env['ETCDCTL_PASSWORD'] || user.includes(':');
    if (user === '' || isKnown) return;
    const prompt = new PasswordPrompt(this.process);
    this.#values.set('password', yield* prompt.ask('Password: '));
  }

  #login(): Pick<EtcdClientOptions, 'login'> {
    const user = this.text('user');
    const colon = user.indexOf(':');
    const isWhole = this.text('password') !== '' || colon < 0;
    const name = isWhole ? user : user.slice(0, colon);
    const password = isWhole ? this.text('password') : user.slice(colon + 1);
    if (name === '' || password === '') return {};
    const timeoutUs = parseDuration(this.text('dial-timeout')) ?? 0;
    return { login: { name, password, timeoutUs } };
  }

  log(
    level: ZapLevel,
    caller: string,
    message: string,
    fields: Record<string, ZapValue>,
    logger?: string,
  ): void {
    this.warnings += formatZap(this.process.wallUs, level, caller, message, fields, logger);
  }

  /** Writes the buffered warnings to stderr. */
  *flush(): Task<void> {
    const text = this.warnings;
    this.warnings = '';
    yield* this.process.warn(text);
  }

  #warnUnknownVariables(): void {
    for (const [variable, value] of Object.entries(this.env)) {
      if (!variable.startsWith('ETCDCTL_') || variable.startsWith('ETCDCTL_WATCH_')) continue;
      if (variable.startsWith('ETCDCTL_API') && !this.release.ignoresApiVariable) continue;
      const name = variable.slice(8).toLowerCase().replaceAll('_', '-');
      if (value !== '' && this.#inherited.some((flag) => flag.name === name)) continue;
      const fields = { 'environment-variable': `${variable}=${value}` };
      const caller = `flags/flag.go:${this.release.hasRevisedOutput ? 94 : 93}`;
      this.log('warn', caller, 'unrecognized environment variable', fields);
    }
  }
}

function badFormat(format: string): Failure {
  const isReal = format === 'protobuf';
  const message = isReal ? '-w protobuf is not part of this lab' : 'unsupported output format';
  return new Failure(message, EXIT.badFeature);
}
