import {
  currentContext,
  loadKubeconfig,
  restConfigOf,
  type Overrides,
} from '../../../cluster/client/rest/kubeconfig.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { RestClient, type RestConfig } from '../../../cluster/client/rest/rest.ts';
import type { Environment, Process, Task } from '../../../cluster/kernel/index.ts';
import { machineOf, resolvePath } from '../../../cluster/machine/index.ts';
import type { ParsedFlags } from '../../../cluster/flags/index.ts';
import { Client } from './client.ts';
import type { Command } from '../cli/command.ts';
import { Discovery } from './discovery.ts';
import { Failure } from '../cli/failure.ts';
import { parseBool, parseDuration } from '../cli/flags.ts';
import { promptForCredentials, lacksCredentials } from './login.ts';
import { withTlsFlags } from './tls-flags.ts';
import { userAgentOf } from '../cli/release.ts';

/** The location of a kubeconfig file. `shown` is the path as it appears in error messages. */
export interface ConfigSource {
  readonly path: string;
  readonly shown: string;
  readonly isExplicit: boolean;
}

/** Source: client-go tools/clientcmd `ClusterDefaults` */
const DEFAULT_SERVER = 'http://localhost:8080';

const BAD_TIMEOUT =
  'invalid timeout value. Timeout must be a single integer in seconds, or an integer followed ' +
  'by a ' +
  'corresponding time unit (e.g. 1s | 2m | 3h)';

/** The context of one kubectl invocation: arguments, flags, kubeconfig and API client. */
export class Session {
  readonly process: Process;
  readonly env: Environment;
  readonly args: readonly string[];
  readonly called: Command;
  readonly #flags: ParsedFlags;
  #client: Client | undefined;
  #discovery: Discovery | undefined;

  constructor(process: Process, env: Environment, flags: ParsedFlags, called: Command) {
    this.process = process;
    this.env = env;
    this.args = flags.args;
    this.#flags = flags;
    this.called = called;
  }

  /** True if the command line contains the `--` separator. */
  get hasDashes(): boolean {
    return this.#flags.hasDashes;
  }

  /** The arguments before `--`. The `command` getter returns those after it. */
  get operands(): readonly string[] {
    return this.args.slice(0, this.#flags.operandCount);
  }

  get command(): readonly string[] {
    return this.args.slice(this.#flags.operandCount);
  }

  /** A flag's value, or '' if it wasn't given and has no default. */
  text(name: string): string {
    return this.#flags.values.get(name) ?? '';
  }

  isOn(name: string): boolean {
    return parseBool(this.text(name)) === true;
  }

  isGiven(name: string): boolean {
    return this.#flags.changed.has(name);
  }

  /** All values of a repeatable flag. */
  list(name: string): readonly string[] {
    return this.#flags.all.get(name) ?? [];
  }

  /** A copy of this session with one flag's value cleared. */
  without(name: string): Session {
    const values = new Map(this.#flags.values).set(name, '');
    const other = new Session(this.process, this.env, { ...this.#flags, values }, this.called);
    other.#client = this.#client;
    return other;
  }

  /** The normalized command line: arguments first, then flags in their long form. */
  get line(): string {
    const flags = [...this.#flags.all].flatMap(([name, values]) =>
      values.map((value) => `--${name}=${value}`),
    );
    return ['kubectl', this.called.name, ...this.args, ...flags].join(' ');
  }

  get verbosity(): number {
    return Number(this.text('v'));
  }

  get configSource(): ConfigSource {
    const explicit = this.text('kubeconfig');
    const { files } = machineOf(this.process);
    const home = `${this.env['HOME'] ?? '/root'}/.kube/config`;
    const named = (this.env['KUBECONFIG'] ?? '').split(':').filter(Boolean);
    const resolve = (path: string): string => resolvePath(this.process.cwd, path);
    const found = named.find((path) => files.isFile(resolve(path))) ?? named[0] ?? home;
    const shown = explicit === '' ? found : explicit;
    return { path: resolve(shown), shown, isExplicit: explicit !== '' };
  }

  get overrides(): Overrides {
    const given = (name: string): string | undefined => {
      // A command's own flag shadows a global flag of the same name.
      const isOwn = this.called.flags.some((flag) => flag.name === name);
      return isOwn ? undefined : this.text(name) || undefined;
    };
    return {
      context: given('context'),
      cluster: given('cluster'),
      user: given('user'),
      server: given('server'),
      namespace: given('namespace'),
      token: given('token'),
      isInsecure: this.isOn('insecure-skip-tls-verify') || undefined,
    };
  }

  /** The namespace from `--namespace`, else from the current context, else `default`. */
  get namespace(): string {
    const given = this.text('namespace');
    if (given !== '') return given;
    const config = loadKubeconfig(machineOf(this.process), this.configSource.path);
    const context = typeof config === 'string' ? config : currentContext(config, this.overrides);
    return typeof context === 'string' ? 'default' : (context.namespace ?? 'default');
  }

  /** Creates the API client on first use. Fails if the kubeconfig is missing or invalid. */
  *client(): Task<Client | Failure> {
    if (this.#client) return this.#client;
    const read = this.restConfig();
    this.process.kernel.changes?.noteClient(this.process, () => ({
      kubeconfig: this.configSource.path,
      namespace: this.namespace,
      operands: this.operands,
      server: read instanceof Failure ? undefined : read.server,
      ...((read instanceof Failure || lacksCredentials(read)) && { stage: 'kubeconfig' }),
    }));
    const config = read instanceof Failure ? read : withTlsFlags(this, read);
    if (config instanceof Failure) return config;
    if (config.warning) yield* this.process.warn(`Warning: ${config.warning}\n`);
    const timeout = this.text('request-timeout');
    const seconds = /^\d+$/.test(timeout) ? `${Number(timeout)}s` : timeout;
    const timeoutUs = parseDuration(seconds);
    if (timeoutUs === undefined) return new Failure(BAD_TIMEOUT);
    const limit = timeoutUs > 0 ? { text: seconds, us: timeoutUs } : undefined;
    if (this.verbosity >= 6) yield* this.#logStart(config.certificate !== undefined);
    const refusal = lacksCredentials(config)
      ? yield* promptForCredentials(this.process)
      : undefined;
    if (refusal) return refusal;
    this.#client = new Client(new RestClient(this.process, config), this.verbosity, limit);
    return this.#client;
  }

  *discovery(): Task<Discovery | Failure> {
    const client = yield* this.client();
    if (client instanceof Failure) return client;
    this.#discovery ??= new Discovery(this.process, client, this.env['HOME'] ?? '/root');
    return this.#discovery;
  }

  /** Resolves the server URL and credentials. Fails if the kubeconfig is missing or invalid. */
  restConfig(): RestConfig | Failure {
    const { isExplicit, path, shown } = this.configSource;
    const machine = machineOf(this.process);
    if (!isExplicit && !machine.files.isFile(path)) return this.#withoutConfig();
    const overrides = { ...this.overrides, usualServer: DEFAULT_SERVER };
    const config = restConfigOf(machine, path, userAgentOf(this.process), overrides);
    if (typeof config === 'string') {
      const isContextMissing = config.startsWith('context was not found');
      const customMessage = isContextMissing ? `Error in configuration: ${config}` : undefined;
      return new Failure(config.replaceAll(path, shown), customMessage);
    }
    return this.#impersonating(config);
  }

  /** Without a kubeconfig, kubectl falls back to localhost:8080. */
  #withoutConfig(): RestConfig {
    const server = this.text('server') || DEFAULT_SERVER;
    const isInsecure = this.isOn('insecure-skip-tls-verify');
    return this.#impersonating({
      server,
      userAgent: userAgentOf(this.process),
      authorities: [],
      isInsecure,
    });
  }

  #impersonating(config: RestConfig): RestConfig {
    const user = this.text('as');
    if (user === '') return config;
    const groups = this.list('as-group').flatMap((group) => group.split(','));
    return { ...config, impersonate: { user, groups } };
  }

  *#logStart(hasCertificate: boolean): Task<void> {
    const { process } = this;
    const log = (caller: string, text: string): string =>
      formatKlogLine(process, 'I', caller, text);
    yield* process.warn(
      log('loader.go:407', `Config loaded from file:  ${this.configSource.shown}`),
    );
    for (const [feature, isEnabled] of Object.entries(featureGates)) {
      const text = `"Feature gate default state" feature="${feature}" enabled=${isEnabled}`;
      yield* process.warn(log('envvar.go:195', text));
    }
    if (!hasCertificate) return;
    const rotation =
      '"Starting client certificate rotation controller" logger="tls-transport-cache"';
    yield* process.warn(log('cert_rotation.go:141', rotation));
  }
}

/** Source: client-go features/known_features.go */
const featureGates: Readonly<Record<string, boolean>> = {
  ClientsPreferCBOR: false,
  InOrderInformersBatchProcess: true,
  UnlockWhileProcessingFIFO: true,
  AtomicFIFO: true,
  WatchListClient: true,
  ClientsAllowCBOR: false,
  InOrderInformers: true,
  InformerResourceVersion: true,
  ClientsAllowCARotation: true,
  ClientsAllowTLSCacheGC: true,
};
