import { Candidate } from '../client/leader-election/candidate.ts';
import { setUpDelegation } from '../client/rest/delegated-authentication.ts';
import { EventRecorder } from '../client/events/recorder.ts';
import { serveHealth } from '../net/http/health-server.ts';
import { Klog } from '../logging/klog.ts';
import { inClusterConfig } from '../client/rest/in-cluster.ts';
import { restConfigOf } from '../client/rest/kubeconfig.ts';
import { checkElectionTimes } from '../client/leader-election/leader-election.ts';
import { RestClient, type RestConfig } from '../client/rest/rest.ts';
import {
  Condition,
  MILLISECOND,
  select,
  sleep,
  wait,
  type Process,
  type Program,
  type Task,
} from '../kernel/index.ts';
import { fileReaderOf, releaseImages, runningVersion } from '../machine/index.ts';
import { parseFlags, type SchedulerOptions } from './flags.ts';
import { Scheduler } from './scheduler.ts';

const NAME = 'kube-scheduler';
const userAgent = (process: Process): string =>
  `${NAME}/${runningVersion(process)} (linux/amd64) kubernetes/scheduler`;

/** The state exposed to observers through `process.view`. */
export interface SchedulerView {
  readonly kind: 'kube-scheduler';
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
  candidate?: Candidate;
  certificateExpiry?: number | undefined;
}

/** The startup time before the first request, which the real binary spends generating keys. */
const BOOT_MIN_US = 300 * MILLISECOND;
const BOOT_MAX_US = 700 * MILLISECOND;

/** `/usr/local/bin/kube-scheduler`. It releases its Lease on SIGTERM. */
export const kubeScheduler: Program = function* (process, argv) {
  const { hasStartupChecks = false } = process.kernel.settings;
  const options = yield* parseFlags(
    argv,
    fileReaderOf(process),
    runningVersion(process),
    hasStartupChecks,
  );
  if ('problem' in options) {
    yield* process.warn(`Error: ${options.problem}\n`);
    return 1;
  }
  if ('stdout' in options) {
    yield* process.print(options.stdout);
    return 0;
  }
  const log = new Klog(process);
  if ('failure' in options) {
    log.error('run.go:72', 'command failed', options.failure);
    yield* log.flush();
    return 1;
  }
  for (const warning of options.warnings) log.plain('W', 'lab', warning);
  const code = yield* run(process, options, log);
  yield* log.flush();
  return code;
};

/** Runs until it's signalled or loses its Lease, and returns the exit code. */
function* run(process: Process, options: SchedulerOptions, log: Klog): Task<number> {
  const role: Role = { isLeader: false };
  process.view = (): SchedulerView => {
    return {
      kind: 'kube-scheduler',
      isLeader: role.isLeader,
      leader: role.candidate?.leader ?? '',
      leaseExpiryUs: role.candidate?.leaseExpiryUs,
      leaseRenewTime: role.candidate?.leaseRenewTime,
      certificateExpiry: role.certificateExpiry,
    };
  };
  const fail = (why: string): number => {
    log.error('run.go:72', 'command failed', why);
    return 1;
  };
  const stopped = new Condition();
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.onSignal(signal, () => stopped.notify());
  }
  const asked = stopped.changed;
  yield* sleep(process.random.int(BOOT_MIN_US, BOOT_MAX_US));
  log.plain('I', 'serving.go:386', 'Generated self-signed cert in-memory');
  const { kubeconfig, lock, securePort } = options;
  const config = loadClientConfig(process, kubeconfig, log);
  if (typeof config === 'string') return fail(config);
  role.certificateExpiry = config.certificate?.notAfter;
  // `--secure-port=0` turns off the port, and with it the authentication of its clients.
  const isServing = securePort !== 0 || !process.kernel.settings.hasStartupChecks;
  if (isServing) {
    const refusal = yield* setUpDelegation(process, options.delegation, userAgent(process), log);
    if (refusal !== undefined) return fail(refusal);
  }
  if (config.warning) log.plain('W', 'lab', config.warning);
  log.info('server.go:175', 'Starting Kubernetes Scheduler', { version: runningVersion(process) });
  const { GOGC = '', GOMAXPROCS = '', GOTRACEBACK = '' } = process.env;
  log.info('server.go:177', 'Golang settings', { GOGC, GOMAXPROCS, GOTRACEBACK });
  const fault = isServing ? serve(process, options, log) : undefined;
  if (fault !== undefined) return fail(fault);
  const client = new RestClient(process, config);
  const events = new EventRecorder(process, client, { component: options.schedulerNames[0]! });
  // Standby instances keep their informers in sync too, so that they can take over immediately.
  const scheduler = new Scheduler(process, client, log, events, options.schedulerNames);
  if (!options.isElected) {
    process.go(scheduler.run(options.forgottenUs));
    yield* wait(asked);
    return 0;
  }
  const wrong = checkElectionTimes(options.election);
  if (wrong !== undefined) return fail(`couldn't create leader elector: ${wrong}`);
  const candidacy = { program: NAME, lock, times: options.election };
  const candidate = new Candidate(process, config, log, candidacy);
  role.candidate = candidate;
  const elected = process.go(candidate.acquire());
  const first = yield* select({ asked, elected: elected.done });
  if (first.which === 'asked') return 0;
  role.isLeader = true;
  process.go(scheduler.run(options.forgottenUs));
  const renewal = process.go(candidate.renew());
  const end = yield* select({ asked, lost: renewal.done });
  role.isLeader = false;
  if (end.which === 'asked') {
    yield* candidate.release();
    log.info('server.go:287', 'Requested to terminate, exiting', {});
    return 0;
  }
  log.plain('E', 'server.go:328', '"Leaderelection lost"');
  return 1;
}

/** Returns an error message if the port can't be opened. */
function serve(process: Process, options: SchedulerOptions, log: Klog): string | undefined {
  const { bindAddress, isElected, securePort } = options;
  const checks = [...(isElected ? ['leaderElection'] : []), 'ping'];
  const fault = serveHealth(process, bindAddress, securePort, () => checks);
  if (fault !== undefined) return fault;
  log.plain('I', 'secure_serving.go:211', `Serving securely on ${bindAddress}:${securePort}`);
  return undefined;
}

/**
 * Without a kubeconfig, a scheduler uses its pod's service account. A static pod has none.
 *
 * Source: client-go tools/clientcmd `BuildConfigFromFlags`
 */
function loadClientConfig(process: Process, path: string, log: Klog): RestConfig | string {
  const load = (file: string): RestConfig | string =>
    restConfigOf(fileReaderOf(process), file, userAgent(process));
  if (path !== '') return load(path);
  const neither = 'Neither --kubeconfig nor --master was specified.';
  const using = 'Using the inClusterConfig.  This might not work.';
  log.plain('W', 'client_config.go:683', `${neither}  ${using}`);
  const config = inClusterConfig(process, userAgent(process));
  if (typeof config === 'string') {
    const what = 'error creating inClusterConfig, falling back to default config';
    log.plain('W', 'client_config.go:689', `${what}: ${config}`);
  } else if (process.kernel.settings.hasStartupChecks) return config;
  else log.plain('W', 'lab', "This lab does not model a scheduler's service account: ignored");
  // The default configuration is empty.
  return load('/dev/null');
}

export const schedulerImages = releaseImages(NAME, kubeScheduler);
