import { Candidate } from '../client/leader-election/candidate.ts';
import type { Controller, ControllerSettings } from '../client/controller/index.ts';
import { setUpDelegation } from '../client/rest/delegated-authentication.ts';
import type { ElectionBug } from '../client/leader-election/election-bug.ts';
import { serveHealth } from '../net/http/health-server.ts';
import { Klog } from '../logging/klog.ts';
import { restConfigOf } from '../client/rest/kubeconfig.ts';
import { inClusterConfig } from '../client/rest/in-cluster.ts';
import { checkElectionTimes } from '../client/leader-election/leader-election.ts';
import { EventRecorder } from '../client/events/recorder.ts';
import { RestClient, type RestConfig } from '../client/rest/rest.ts';
import { SharedInformers } from '../client/informer/shared-informers.ts';
import {
  MILLISECOND,
  never,
  sleep,
  wait,
  type Process,
  type Program,
  type Task,
} from '../kernel/index.ts';
import { fileReaderOf, releaseImages, runningVersion } from '../machine/index.ts';
import { AccountClient } from './account-client.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation/index.ts';
import { cronJobController } from './cronjob/index.ts';
import { daemonSetController } from './daemonset/index.ts';
import { deploymentController } from './deployment/index.ts';
import { disruptionController } from './disruption/index.ts';
import { endpointsController } from './endpoints/index.ts';
import { garbageCollectorController } from './garbage-collector/index.ts';
import { endpointSliceController } from './endpointslice/index.ts';
import { readFiles } from './files.ts';
import { parseFlags, type ManagerOptions } from './flags.ts';
import { jobController } from './job/index.ts';
import { namespaceController } from './namespace/index.ts';
import { nodeIpamController } from './node-ipam/index.ts';
import { nodeLifecycleController } from './node-lifecycle/index.ts';
import { onDemandControllers } from './on-demand.ts';
import { podAutoscalerController } from './pod-autoscaler/index.ts';
import { podGarbageCollectorController } from './pod-garbage-collector/index.ts';
import { RateLimitedClient, TokenBucket } from './rate-limited-client.ts';
import { replicaSetController, replicationController } from './replicaset/index.ts';
import { resourceQuotaController } from './resource-quota/index.ts';
import { rootCaPublisherController } from './root-ca-publisher/index.ts';
import { serviceAccountController } from './service-account/index.ts';
import { serviceAccountTokenController } from './service-account-token/index.ts';
import { enforce, exitOnBuildError } from '../client/controller/startup-error.ts';
import { checkSwitches, isEnabled } from './switches.ts';
import { taintEvictionController } from './taint-eviction/index.ts';
import { ttlAfterFinishedController } from './ttl-after-finished/index.ts';

const NAME = 'kube-controller-manager';
const userAgent = (process: Process): string =>
  `${NAME}/${runningVersion(process)} (linux/amd64) kubernetes`;

/** The state exposed to observers through `process.view`. */
export interface ControllerManagerView {
  readonly kind: 'kube-controller-manager';
  readonly isLeader: boolean;
  /** The identity of the last leader that this instance observed. */
  readonly leader: string;
  readonly leaseExpiryUs: number | undefined;
  readonly leaseRenewTime: string | undefined;
  /** When the client certificate that it loaded expires, in Unix seconds. */
  readonly certificateExpiry: number | undefined;
}

interface Role {
  isLeader: boolean;
  candidate: Candidate | undefined;
  certificateExpiry?: number | undefined;
  readonly bugs: ReadonlySet<ElectionBug> | undefined;
}

/** Every controller, in start order. Add new ones at the end: saved labs depend on the order. */
const controllers: readonly Controller[] = [
  endpointsController,
  endpointSliceController,
  podGarbageCollectorController,
  namespaceController,
  serviceAccountController,
  garbageCollectorController,
  daemonSetController,
  jobController,
  deploymentController,
  replicaSetController,
  podAutoscalerController,
  disruptionController,
  cronJobController,
  nodeIpamController,
  nodeLifecycleController,
  taintEvictionController,
  clusterRoleAggregationController,
  ttlAfterFinishedController,
  rootCaPublisherController,
  serviceAccountTokenController,
  ...onDemandControllers,
  replicationController,
  resourceQuotaController,
];

/** The startup time before the first request, which the real binary spends generating keys. */
const BOOT_MIN_US = 400 * MILLISECOND;
const BOOT_MAX_US = 900 * MILLISECOND;

/** `/usr/local/bin/kube-controller-manager`. On SIGTERM it exits without cleaning up. */
export const kubeControllerManager = makeKubeControllerManager();

/** @param bugs leader election bugs to inject, for tests only */
export function makeKubeControllerManager(bugs?: ReadonlySet<ElectionBug>): Program {
  return function* (process, argv) {
    const { hasStartupChecks = false } = process.kernel.settings;
    const options = parseFlags(argv, runningVersion(process), hasStartupChecks);
    if ('problem' in options) {
      yield* process.warn(`Error: ${options.problem}\n`);
      return 1;
    }
    if ('stdout' in options) {
      yield* process.print(options.stdout);
      return 0;
    }
    const log = new Klog(process);
    for (const warning of [...options.warnings, ...checkSwitches(options.controllers, controllers)])
      log.plain('W', 'lab', warning);
    const role: Role = { isLeader: false, candidate: undefined, bugs };
    const why = options.error ?? (yield* run(process, options, log, role));
    if (why !== undefined) log.error('run.go:72', 'command failed', why);
    yield* log.flush();
    return 1;
  };
}

/** Runs until the Lease is lost. Returns an error message if it can't start. */
function* run(
  process: Process,
  options: ManagerOptions,
  log: Klog,
  role: Role,
): Task<string | undefined> {
  process.view = (): ControllerManagerView => ({
    kind: 'kube-controller-manager',
    isLeader: role.isLeader,
    leader: role.candidate?.leader ?? '',
    leaseExpiryUs: role.candidate?.leaseExpiryUs,
    leaseRenewTime: role.candidate?.leaseRenewTime,
    certificateExpiry: role.certificateExpiry,
  });
  yield* sleep(process.random.int(BOOT_MIN_US, BOOT_MAX_US));
  const isServing = options.securePort !== 0 || !process.kernel.settings.hasStartupChecks;
  if (isServing) log.plain('I', 'serving.go:386', 'Generated self-signed cert in-memory');
  const config = loadConfig(process, options.kubeconfig);
  if (typeof config === 'string') return config;
  role.certificateExpiry = config.certificate?.notAfter;
  const refusal =
    enforce(process, log, options.clientError) ??
    (isServing
      ? yield* setUpDelegation(process, options.delegation, userAgent(process), log)
      : undefined);
  if (refusal !== undefined) return refusal;
  if (config.warning) log.plain('W', 'lab', config.warning);
  log.info('controllermanager.go:209', 'Starting', { version: runningVersion(process) });
  const { GOGC = '', GOMAXPROCS = '', GOTRACEBACK = '' } = process.env;
  log.info('controllermanager.go:211', 'Golang settings', { GOGC, GOMAXPROCS, GOTRACEBACK });
  const enabled = controllers.filter(
    ({ isOn, name }) => isEnabled(name, options.controllers) && isOn?.(options) !== false,
  );
  const checks = (): string[] => [
    ...(options.isElected ? ['leaderElection'] : []),
    ...(role.isLeader ? enabled.map(({ name }) => name) : []),
  ];
  if (isServing) {
    const { bindAddress, securePort } = options;
    const fault = serveHealth(process, bindAddress, securePort, checks);
    if (fault !== undefined) return fault;
    log.plain('I', 'secure_serving.go:211', `Serving securely on ${bindAddress}:${securePort}`);
  }
  if (options.isElected) {
    const panic = checkElectionTimes(options.election);
    if (panic !== undefined) return yield* die(process, log, panic);
    const { lock, election: times } = options;
    const candidacy = { program: NAME, lock, times, bugs: role.bugs };
    role.candidate = new Candidate(process, config, log, candidacy);
    yield* role.candidate.acquire();
  }
  const files = readFiles(process, options, config, log);
  if ('error' in files) return yield* exitOnBuildError(process, log, files);
  const { name: controller } = nodeIpamController;
  if (isEnabled(controller, options.controllers)) {
    const error = enforce(process, log, options.nodeRangesError);
    if (error !== undefined) return yield* exitOnBuildError(process, log, { controller, error });
  }
  role.isLeader = true;
  startControllers(process, config, log, { ...options, ...files }, enabled);
  if (!role.candidate) return yield* wait(never);
  yield* role.candidate.renew();
  role.isLeader = false;
  log.plain('E', 'controllermanager.go:413', '"leaderelection lost/stopped"');
  return undefined;
}

/** Source: client-go tools/clientcmd `BuildConfigFromFlags` */
function loadConfig(process: Process, path: string): RestConfig | string {
  const isInCluster = path === '' && process.kernel.settings.hasStartupChecks;
  const own = isInCluster ? inClusterConfig(process, userAgent(process)) : undefined;
  if (typeof own === 'object') return own;
  // Without either, client-go goes on with an empty configuration.
  return restConfigOf(fileReaderOf(process), path || '/dev/null', userAgent(process));
}

/** Exits like a Go panic, but prints only the header of the stack trace. */
function* die(process: Process, log: Klog, why: string): Task<never> {
  yield* log.flush();
  yield* process.warn(`panic: ${why}\n\ngoroutine 1 [running]:\n`);
  process.end({ code: 2 });
  return yield* wait(never);
}

function startControllers(
  process: Process,
  config: RestConfig,
  log: Klog,
  options: ManagerOptions & ControllerSettings,
  enabled: readonly Controller[],
): void {
  const own = new RestClient(process, config);
  const informers = new SharedInformers(process, own, log);
  const { certificate: _certificate, ...unnamed } = config;
  const shared = new RestClient(process, unnamed);
  const throttleLog = { log, nextAtUs: 0 };
  for (const { name } of controllers) {
    if (isEnabled(name, options.controllers)) continue;
    log.info('controllermanager.go:627', 'Warning: controller is disabled', { controller: name });
  }
  for (const controller of enabled) {
    log.info('controllermanager.go:797', 'Started controller', { controller: controller.name });
    const { account, name, rateFactor = { qps: 1, burst: 1 } } = controller;
    const identity = options.hasAccounts && account ? new AccountClient(shared, own, account) : own;
    const bucket = new TokenBucket(options.qps * rateFactor.qps, options.burst * rateFactor.burst);
    const client = new RateLimitedClient(identity, bucket, throttleLog, name);
    const events = new EventRecorder(process, client, {
      component: controller.eventSource ?? controller.name,
    });
    process.go(controller.start({ process, client, events, log, settings: options, informers }));
  }
}

export const controllerManagerImages = releaseImages(NAME, kubeControllerManager);
export const controllerManagerPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/local/bin/kube-controller-manager', kubeControllerManager],
]);
