import {
  derivedKinds,
  findResource,
  kinds,
  isStatus,
  endpointsKind,
  endpointSliceKind,
  leaseKind,
  listedKinds,
  namespaceKind,
  priorityClassKind,
  servedKinds,
  serviceKind,
  unknownPath,
  type Kind,
  type KubeObject,
  type Status,
} from '../api/index.ts';
import type { EtcdClient } from '../client/etcd/index.ts';
import type { HttpStream } from '../net/http/http.ts';
import type { Klog } from '../logging/klog.ts';
import { Condition, loadModule, SECOND, sleep, type Process, type Task } from '../kernel/index.ts';
import { onDemandAccess } from './admission/on-demand-access.ts';
import { activePlugins } from './admission/selection.ts';
import type { Audit } from './audit/index.ts';
import { impersonation } from './authentication/impersonation.ts';
import { authentication, type TrustedCas } from './authentication/index.ts';
import { TokenAuthenticator, type TokenSettings } from './authentication/tokens.ts';
import { ensureDefaultRoles } from './authorization/default-roles.ts';
import { authorization, Authorizer, type CacheOf } from './authorization/index.ts';
import { compactor } from './storage/compactor.ts';
import { checkTimeout } from './pipeline/deadline.ts';
import { runningVersion } from '../machine/index.ts';
import { CustomResourceGate, type ServerDependencies } from './custom-resources/gate.ts';
import { discover } from './discovery.ts';
import { Extensions } from './extensions/index.ts';
import { fairness, type InFlight } from './pipeline/fairness.ts';
import type { ApiServerConfig } from './flags.ts';
import { Health } from './health.ts';
import {
  internalContext,
  expireEventsAfterJumps,
  renewIdentityLease,
  ensureSystemNamespaces,
  makePriorityClasses,
} from './housekeeping/housekeeping.ts';
import { KubernetesService } from './housekeeping/kubernetes-service.ts';
import { objectReply, compose, type Filter } from './pipeline/pipeline.ts';
import { Registry } from './registry/registry.ts';
import { readRequest } from './pipeline/read-request.ts';
import type { ApiReply, ApiRequest, Handler } from './pipeline/request.ts';
import { handleResource } from './handlers/resource-handler.ts';
import { findReview, handleReview, type ReviewContext } from './reviews/index.ts';
import { recoverPanic } from './pipeline/panic.ts';
import { send } from './pipeline/respond.ts';
import { ServerLeases } from './housekeeping/server-leases.ts';
import { keepSystemConfigMaps } from './housekeeping/system-config-maps.ts';
import { Storage, storageKey } from './storage/storage.ts';
import type { Transformer } from './storage/transformer.ts';
import { findTunnel, type KubeletAccess, type TunnelContext } from './tunnel/index.ts';
import { WatchCache } from './watch/cache.ts';

/**
 * How long the post-start hooks take once the caches have synced. The RBAC and PriorityClass hooks
 * first poll after one second, and the remainder was measured on a real server.
 *
 * Source: pkg/registry/rbac/rest/storage_rbac.go,
 * pkg/registry/scheduling/rest/storage_scheduling.go, `wait.Poll(1*time.Second, …)`
 */
const HOOKS_MIN_US = 1_000_000;
const HOOKS_MAX_US = 1_300_000;
/** How long startup waits for the default roles, and how often it polls. */
const ROLES_MAX_US = SECOND;
const ROLES_POLL_US = SECOND / 200;

/** The credentials and keys that the API server loads from files at startup. */
export interface ServerFiles {
  readonly trust: TrustedCas;
  readonly tokens: TokenSettings;
  readonly kubelets: KubeletAccess;
  readonly audit?: Audit | undefined;
}

/** A running API server: its registries, request pipeline and background tasks. */
export class ApiServer {
  readonly process: Process;
  readonly registries: ReadonlyMap<Kind, Registry>;
  readonly inFlight: InFlight = { reads: 0, writes: 0 };
  readonly idle = new Condition();
  readonly extensions = new Extensions();
  readonly #config: ApiServerConfig;
  readonly #trust: TrustedCas;
  readonly #health: Health;
  readonly #log: Klog;
  readonly #handle: Handler;
  readonly #storage: Storage;
  readonly #reviews: ReviewContext;
  readonly #tunnel: TunnelContext;
  readonly #custom: CustomResourceGate;
  readonly #service: KubernetesService;
  #open = 0;
  #areInformersSynced = false;
  #hasReadStorage = false;
  #areRolesMade = false;
  #areHooksDone = false;
  isShuttingDown = false;
  isDraining = false;

  constructor(
    process: Process,
    config: ApiServerConfig,
    client: EtcdClient,
    log: Klog,
    files: ServerFiles & { readonly transformer: Transformer },
    auditFilters: readonly Filter[] = [],
  ) {
    this.process = process;
    this.#config = config;
    this.#trust = files.trust;
    this.#log = log;
    this.#storage = new Storage(client, files.transformer);
    const stored = servedKinds.filter((kind) => kind.isStored);
    const caches = new Map(
      stored.map((kind) => [kind, new WatchCache(process, this.#storage, kind, log)]),
    );
    const cacheOf: CacheOf = (kind) => caches.get(kind)!;
    const authorizer = new Authorizer(config.authorizationModes, cacheOf);
    const tokens = new TokenAuthenticator(process, files.tokens, cacheOf);
    const find: ReviewContext['find'] = (...what) => this.#find(cacheOf, ...what);
    const listKnown = <T extends KubeObject>(kind: Kind<T>): T[] =>
      cacheOf(kind)
        .list('')
        .map(({ object }) => object as T);
    const usageOf = (kind: Kind) => this.#custom.loaded?.usageOf(kind) ?? cacheOf(kind);
    const onDemand = onDemandAccess(this.#storage, cacheOf);
    const { extensions } = this;
    this.#reviews = {
      authorizer,
      extensions,
      find,
      listKnown,
      process,
      tokens,
      usageOf,
      ...onDemand,
    };
    this.#tunnel = { ...files.kubelets, cacheOf, find };
    const plugins = activePlugins(config.admissionPlugins, process.kernel);
    const makeRegistry: ServerDependencies['makeRegistry'] = (storage, cache) =>
      new Registry(process, storage, cache, plugins, this.#reviews);
    const registries = new Map(
      [...caches].map(([kind, cache]) => [kind, makeRegistry(this.#storage, cache)]),
    );
    this.registries = registries;
    const parts = { process, client, transformer: files.transformer, log, makeRegistry };
    this.#custom = new CustomResourceGate({ ...parts, builtIn: registries });
    this.#health = new Health(process, client, () => this.#healthState(), log);
    this.#service = this.#makeKubernetesService(client);
    this.#handle = this.#makeHandler(authorizer, tokens, auditFilters);
    process.go(this.#makeRoles());
    process.go(this.#runHooks());
    process.go(compactor(process, client));
    process.go(extensions.run({ process, config, files, log, extensions, registries }));
  }

  #makeHandler(
    authorizer: Authorizer,
    tokens: TokenAuthenticator,
    auditFilters: readonly Filter[],
  ): Handler {
    const { extensions } = this;
    const gate = authorization(authorizer);
    const filters = [
      checkTimeout,
      extensions.filter('audit'),
      authentication(this.#trust, tokens, this.#config.allowsAnonymous, this.#log),
      { name: 'audit user', judge: ({ audit }: ApiRequest) => audit?.begin() },
      impersonation(authorizer),
      ...auditFilters,
      extensions.filter('apiserver-metrics'),
      extensions.filter('flow-control', fairness(this.inFlight, extensions)),
      gate,
      extensions.filter('request-cost'),
      extensions.filter('aggregation'),
      extensions.filter('webhooks'),
    ];
    return compose(filters, (request) => {
      const { info } = request;
      request.mayAlso = (verb) => gate.judge({ ...request, info: { ...info, verb } });
      return this.#route(request);
    });
  }

  /**
   * Waits briefly for the default roles before serving. A real server creates them while already
   * serving, so a new cluster's controller manager gets 403s at first.
   */
  *awaitRoles(): Task<void> {
    const endUs = this.process.nowUs + ROLES_MAX_US;
    while (!this.#areRolesMade && this.process.nowUs < endUs) yield* sleep(ROLES_POLL_US);
  }

  get areRolesMade(): boolean {
    return this.#areRolesMade;
  }

  /** Whether etcd has answered the first list of every kind since the server started. */
  get hasReadStorage(): boolean {
    return this.#hasReadStorage;
  }

  /** What `/readyz` would report, based on the most recent checks. */
  get isReady(): boolean {
    return this.isLive && this.#areInformersSynced && !this.isShuttingDown;
  }

  /** What `/livez` would report, based on the most recent checks. */
  get isLive(): boolean {
    return this.#areHooksDone && this.#health.isEtcdOk;
  }

  get unreadableKey(): string | undefined {
    if (this.#areInformersSynced) return undefined;
    return this.#bootCaches().find((cache) => cache.unreadableKey)?.unreadableKey;
  }

  get watches(): number {
    return [...this.registries.values()].reduce((sum, { cache }) => sum + cache.watchers.size, 0);
  }

  /** The number of requests being handled, not counting established streams. */
  get openRequests(): number {
    return this.#open;
  }

  /** Serves one request. An exception fails only that request. */
  *serve(stream: HttpStream): Task<void> {
    const request = yield* readRequest(stream, this.#config);
    if (!request) return;
    let isStreaming = false;
    try {
      const answer = yield* this.#answer(request);
      const isLate = this.process.nowUs >= request.deadlineUs;
      const isRead = ['get', 'list'].includes(request.info.verb);
      isStreaming = typeof answer === 'object' && 'serve' in answer;
      if (answer === 'abort' || (isLate && isRead)) stream.cancel();
      else if ('serve' in answer) yield* answer.serve();
      else send(request, answer);
    } catch (error) {
      this.process.kernel.notePanic(this.process, error);
      const answer = recoverPanic(request, error, this.#log);
      if (isStreaming) stream.cancel();
      else send(request, answer);
    }
  }

  *#answer(request: ApiRequest): Task<ApiReply> {
    this.#open++;
    try {
      return yield* this.#handle(request);
    } finally {
      this.#open--;
      this.idle.notify();
    }
  }

  /** Removes this server from the `kubernetes` Service's endpoints. */
  leave(): Task<void> {
    return this.#service.leave();
  }

  /** Ends all watches, so that their clients reconnect to another server. */
  endWatches(): void {
    for (const { cache } of this.registries.values()) cache.watchers.endAll();
    for (const cache of this.#custom.loaded?.caches ?? []) cache.watchers.endAll();
  }

  #makeKubernetesService(client: EtcdClient): KubernetesService {
    const { advertiseAddress, securePort } = this.#config;
    const registries = {
      services: this.#registryOf(serviceKind),
      slices: this.#registryOf(endpointSliceKind),
      endpoints: this.#registryOf(endpointsKind),
    };
    const leases = new ServerLeases(client, advertiseAddress);
    return new KubernetesService(this.process, registries, leases, securePort);
  }

  #healthState() {
    const { isShuttingDown } = this;
    const areInformersSynced = this.#areInformersSynced;
    return { areInformersSynced, areHooksDone: this.#areHooksDone, isShuttingDown };
  }

  *#route(request: ApiRequest): Task<ApiReply> {
    const { info } = request;
    const review = info.isResourceRequest ? findReview(info) : undefined;
    if (review) return yield* handleReview(review, request, this.#reviews);
    const tunnel = info.isResourceRequest ? findTunnel(info) : undefined;
    if (tunnel) return yield* tunnel(request, this.#tunnel);
    const kind = findResource(info.group, info.version, info.resource);
    if (kind && derivedKinds.includes(kind)) {
      const { handleDerived } = yield* loadModule('derived-kinds');
      const customKinds = this.#custom.loaded?.kinds ?? [];
      return yield* handleDerived(kind, request, { registries: this.registries, customKinds });
    }
    if (!info.isResourceRequest && Health.serves(info.path))
      return yield* this.#health.handle(request);
    if (info.path === '/metrics' && this.process.kernel.settings.hasApiExtensions) {
      return (yield* this.extensions.start('apiserver-metrics')).scrape!();
    }
    const extension = yield* this.#custom.openFor(request);
    if (info.isResourceRequest) {
      return yield* handleResource(this.registries, request, extension?.find(info));
    }
    const description = extension?.describe(info.path);
    if (description) return objectReply(description);
    const { advertiseAddress, securePort } = this.#config;
    const found = discover(
      [...listedKinds, ...(extension?.kinds ?? [])],
      request,
      `${advertiseAddress}:${securePort}`,
      runningVersion(this.process),
    );
    return found ?? objectReply(unknownPath());
  }

  /** Gets an object from the watch cache, falling back to etcd. */
  *#find<T extends KubeObject>(
    cacheOf: CacheOf,
    kind: Kind<T>,
    namespace: string,
    name: string,
    deadlineUs: number,
  ): Task<T | Status | undefined> {
    const key = storageKey(kind, namespace, name);
    const found = cacheOf(kind).get(key) ?? (yield* this.#storage.get(key, deadlineUs));
    return found === undefined || isStatus(found) ? found : (found.object as T);
  }

  #registryOf({ kind }: Pick<Kind, 'kind'>): Registry {
    return this.registries.get(kinds.find((one) => one.kind === kind)!)!;
  }

  #bootCaches(): WatchCache[] {
    const caches = [...this.registries.values()].map(({ cache }) => cache);
    return caches.filter(({ kind }) => !kind.isCachedOnDemand);
  }

  /** Waits until each cache has synced or has hit a value that it can't decrypt. */
  *#awaitCaches(pollUs: number): Task<void> {
    const caches = this.#bootCaches();
    while (!caches.every((cache) => cache.isReady || cache.unreadableKey)) yield* sleep(pollUs);
  }

  *#syncInformers(): Task<void> {
    while (this.unreadableKey) yield* sleep(SECOND);
    this.#areInformersSynced = true;
  }

  *#makeRoles(): Task<void> {
    yield* this.#awaitCaches(ROLES_POLL_US);
    this.#hasReadStorage = true;
    const registryOf = this.#registryOf.bind(this);
    yield* makePriorityClasses(this.process, this.#registryOf(priorityClassKind));
    yield* ensureDefaultRoles(this.process, registryOf, () => internalContext(this.process));
    this.#areRolesMade = true;
  }

  *#runHooks(): Task<void> {
    yield* this.#awaitCaches(SECOND / 10);
    if (this.unreadableKey) this.process.go(this.#syncInformers());
    else this.#areInformersSynced = true;
    this.process.go(ensureSystemNamespaces(this.process, this.#registryOf(namespaceKind)));
    yield* sleep(this.process.random.int(HOOKS_MIN_US, HOOKS_MAX_US));
    while (!this.#areRolesMade) yield* sleep(SECOND / 10);
    this.process.go(renewIdentityLease(this.process, this.#registryOf(leaseKind)));
    if (this.process.kernel.settings.hasAllDefaultObjects) {
      const maps = this.#registryOf({ kind: 'ConfigMap' });
      this.process.go(keepSystemConfigMaps(this.process, maps, this.#trust, this.#config));
    }
    this.#areHooksDone = true;
    this.process.go(this.#service.keep(() => this.isReady));
    this.process.go(expireEventsAfterJumps(this.#storage.client));
  }
}
