import type { Certificate } from '../api/index.ts';
import { EventRecorder } from '../client/events/recorder.ts';
import { respond, serveHttp } from '../net/http/http.ts';
import { Klog } from '../logging/klog.ts';
import {
  Condition,
  Listener,
  MILLISECOND,
  SECOND,
  sleep,
  wait,
  type Process,
  type Program,
  type Task,
} from '../kernel/index.ts';
import {
  installedVersion,
  runningVersion,
  setRunningVersion,
  machineOf,
} from '../machine/index.ts';
import { openApiAccess, type ApiAccess } from './api-access.ts';
import { ApiObjects } from './api-objects.ts';
import { ApiPods } from './api-pods.ts';
import { BackOff } from './back-off.ts';
import { EvictionManager } from './eviction/index.ts';
import { PressureTracker } from './eviction/thresholds.ts';
import { connectRuntime, type KubeletContext } from './kubelet-context.ts';
import { NodeLease } from './node-lease.ts';
import { NodeStatusReporter } from './node-status.ts';
import { Pleg } from './pleg.ts';
import { watchPods } from './pod-watch.ts';
import { PodWorkers, type PodSource } from './pod-workers.ts';
import { viewRejected, type RejectedStaticPod } from './rejected-pods.ts';
import { RuntimeHealth } from './runtime-health.ts';
import { ensureServingCert, readServingCert } from './server/certificate.ts';
import { serveNode } from './server/index.ts';
import { ServiceVariables } from './service-variables.ts';
import { readSettings, type Settings } from './settings.ts';
import { StaticPods } from './static-pods.ts';

/** The kubelet state that the diagram shows. */
export interface KubeletView {
  readonly kind: 'kubelet';
  /** As it loaded them, from its configuration file and its flags. */
  readonly settings: Pick<
    Settings,
    'clusterDns' | 'clusterDomain' | 'evictionTransitionUs' | 'resolvConf' | 'staticPodPath'
  >;
  readonly hasLostNetwork: boolean;
  readonly hasDiskPressure: boolean;
  /** True while it stops no static pods, because it hasn't listed its API pods yet. */
  readonly awaitsApi: boolean;
  /** The local port of its connection for node status and leases, if that's open. */
  readonly heartbeatPort: number | undefined;
  /** The same for its other connection, which reports the status of pods. */
  readonly clientPort: number | undefined;
  readonly rejectedStaticPods: readonly RejectedStaticPod[];
  readonly pods: readonly {
    readonly uid: string;
    /** True if its manifest was removed or edited while `awaitsApi` was true. */
    readonly isHeld: boolean;
    readonly name: string;
    readonly phase: string;
    readonly isReady: boolean;
    readonly restarts: number;
    /** Why a container isn't running yet, such as `ImagePullBackOff`. */
    readonly waitingReason: string | undefined;
  }[];
}

/** The simulated startup time before the main loop, for work such as inspecting cgroups. */
const LEAST_START_US = 300 * MILLISECOND;
const MOST_START_US = 700 * MILLISECOND;

const BAD_SERVING_CERT =
  'failed to run Kubelet: failed to create kubelet: failed to initialize file based certificate ' +
  'manager: unable to set up dynamic certificate manager for kubelet server cert files';

/** The program `/usr/bin/kubelet`. */
export const kubelet: Program = function* (process, argv) {
  setRunningVersion(process, installedVersion(machineOf(process), 'kubelet'));
  const log = new Klog(process);
  const settings = yield* readSettings(machineOf(process), argv, log);
  if ('stdout' in settings) {
    yield* process.print(settings.stdout);
    return 0;
  }
  const fault = 'problem' in settings ? settings.problem : yield* run(process, settings, log);
  if (fault === undefined) return 0;
  const during = 'during' in settings ? settings.during : undefined;
  log.error(during ? 'kubelet.go:1689' : 'run.go:72', during ?? 'command failed', fault);
  yield* log.flush();
  return 1;
};

/** Runs until SIGTERM. Returns an error message if the kubelet can't start. */
function* run(process: Process, settings: Settings, log: Klog): Task<string | undefined> {
  const machine = machineOf(process);
  const unpaired = ensureServingCert(process, settings);
  if (unpaired) return `failed to construct kubelet dependencies: ${unpaired}`;
  const version = runningVersion(process);
  log.info('server.go:530', 'Kubelet version', { kubeletVersion: version });
  const { kubeconfig } = settings;
  const userAgent = `kubelet/${version} (linux/amd64)`;
  const access =
    kubeconfig === undefined
      ? undefined
      : yield* openApiAccess({ process, settings, log, kubeconfig, userAgent });
  if (typeof access === 'string') return `failed to run Kubelet: ${access}`;
  const client = access?.client;
  const source = { component: 'kubelet', host: settings.nodeName };
  const context: KubeletContext = {
    process,
    settings,
    log,
    events: client && new EventRecorder(process, client, source),
    objects: new ApiObjects(process, client, log),
    services: new ServiceVariables(process, client, log),
    restarts: new BackOff(
      (last, max, pod) => process.kernel.rules.decide('restart', pod, last, max),
      settings.restartMaxUs,
    ),
    pulls: new BackOff(),
    pressure: new PressureTracker(settings.evictionThresholds, settings.evictionTransitionUs),
  };
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') {
    const endpoint = `unix://${settings.socketPath}`;
    const what = 'validate service connection: validate CRI v1 runtime API for endpoint';
    return `failed to run Kubelet: ${what} "${endpoint}": ${runtime}`;
  }
  yield* sleep(process.random.int(LEAST_START_US, MOST_START_US));
  const asked = new Condition();
  process.onSignal('SIGTERM', () => asked.notify());
  const certificate = readServingCert(machine.files, settings.certDir);
  if (typeof certificate === 'string') return `${BAD_SERVING_CERT}: ${certificate}`;
  const failed = start(context, access, certificate);
  if (failed !== undefined) return failed;
  machine.systemd.notifyReady(process);
  yield* wait(asked.changed);
  return undefined;
}

/** Starts the kubelet's loops. Returns an error message if its server can't start. */
function start(
  context: KubeletContext,
  access: ApiAccess | undefined,
  certificate: Certificate,
): string | undefined {
  const { events, log, process, settings } = context;
  const machine = machineOf(process);
  const health = new RuntimeHealth(context);
  const { client, heartbeats } = access ?? {};
  const reporter = heartbeats && new NodeStatusReporter(context, heartbeats, () => health.fault());
  const apiPods = client && new ApiPods(context, client, () => reporter?.node);
  const sources: readonly PodSource[] = [
    ...(settings.staticPodPath === undefined ? [] : (['file'] as const)),
    ...(client ? (['api'] as const) : []),
  ];
  const workers = new PodWorkers(
    context,
    sources,
    (pod, status, isOver) => apiPods?.set(pod, status, isOver),
    reporter,
  );
  const pleg = new Pleg(context, workers);
  log.info('kubelet.go:2425', 'Starting kubelet main sync loop');
  const evictions = new EvictionManager(context, workers, () => reporter?.updateNow());
  process.go(health.run(() => evictions.maybeCheck()));
  process.go(pleg.run());
  process.onRuleChange('restart', () => {
    // A key starts with its pod's UID.
    for (const key of context.restarts.reconsider()) workers.wake(key.split('/')[0]!);
  });
  if (settings.healthzPort > 0) serveHealthz(context);
  const statics = new StaticPods(machine, settings, log, (pods) => workers.update('file', pods));
  if (settings.staticPodPath !== undefined) process.go(statics.watch(settings.staticPodPath));
  process.view = (): KubeletView => ({
    kind: 'kubelet',
    settings,
    hasLostNetwork: health.hasLostNetwork,
    hasDiskPressure: context.pressure.conditions.includes('DiskPressure'),
    awaitsApi: workers.awaitsApi,
    heartbeatPort: heartbeats?.localPort,
    clientPort: client?.localPort,
    get rejectedStaticPods() {
      return viewRejected(workers.rejected, statics);
    },
    get pods() {
      return viewOf(workers);
    },
  });
  if (!client || !heartbeats || !reporter || !apiPods) return undefined;
  const { nodeName: name } = settings;
  const itself = { kind: 'Node', name, uid: name };
  events?.record(itself, 'Normal', 'Starting', 'Starting kubelet.');
  const enforced = 'Updated Node Allocatable limit across pods';
  events?.record(itself, 'Normal', 'NodeAllocatableEnforced', enforced);
  process.go(reporter.run());
  process.go(new NodeLease(context, heartbeats, () => reporter.node).run());
  process.go(apiPods.run());
  watchPods(context, client, workers, apiPods);
  return settings.isServing ? serveNode(context, client, workers, certificate) : undefined;
}

function viewOf(workers: PodWorkers): KubeletView['pods'] {
  return workers.all
    .filter(({ isDone }) => !isDone)
    .map(({ isHeld, pod, status }) => {
      const containers = status?.containerStatuses ?? [];
      return {
        uid: pod.metadata.uid!,
        isHeld,
        name: pod.metadata.name ?? '',
        phase: status?.phase ?? 'Pending',
        isReady: containers.length > 0 && containers.every(({ ready }) => ready),
        restarts: containers.reduce((sum, { restartCount }) => sum + restartCount, 0),
        waitingReason: containers.find(({ state }) => state?.waiting)?.state?.waiting?.reason,
      };
    });
}

/** Opens the health port, and retries while it's taken. Source: cmd/kubelet/app/server.go `run` */
function serveHealthz(context: KubeletContext): void {
  const { log, process, settings } = context;
  const listener = Listener.open(process, settings.healthzPort, ['127.0.0.1']);
  if (typeof listener === 'string') {
    const error = `listen tcp 127.0.0.1:${settings.healthzPort}: bind: address already in use`;
    log.error('server.go:933', 'Failed to start healthz server', error);
    process.go(retryHealthz(context));
    return;
  }
  const headers = { 'content-type': 'text/plain; charset=utf-8' };
  serveHttp(process, listener, function* (stream) {
    const isKnown = stream.request?.path.split('?')[0] === '/healthz';
    respond(stream, isKnown ? 200 : 404, headers, isKnown ? 'ok' : '404 page not found\n');
  });
}

function* retryHealthz(context: KubeletContext): Task<void> {
  yield* sleep(5 * SECOND);
  serveHealthz(context);
}
