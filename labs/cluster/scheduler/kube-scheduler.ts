import { Candidate } from '../client/leader-election/candidate.ts';
import { setUpDelegation } from '../client/rest/delegated-authentication.ts';
import { EventRecorder } from '../client/events/recorder.ts';
import { serveHealth } from '../net/http/health-server.ts';
import { Klog } from '../logging/klog.ts';
import { restConfigOf } from '../client/rest/kubeconfig.ts';
import { checkElectionTimes } from '../client/leader-election/leader-election.ts';
import { RestClient } from '../client/rest/rest.ts';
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
}

/** The startup time before the first request, which the real binary spends generating keys. */
const BOOT_MIN_US = 300 * MILLISECOND;
const BOOT_MAX_US = 700 * MILLISECOND;

/** `/usr/local/bin/kube-scheduler`. It releases its Lease on SIGTERM. */
export const kubeScheduler: Program = function* (process, argv) {
  const options = parseFlags(argv, fileReaderOf(process), runningVersion(process));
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
  const role: { isLeader: boolean; candidate?: Candidate } = { isLeader: false };
  process.view = (): SchedulerView => {
    return {
      kind: 'kube-scheduler',
      isLeader: role.isLeader,
      leader: role.candidate?.leader ?? '',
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
  const { bindAddress, kubeconfig, lock, securePort } = options;
  const refusal = yield* setUpDelegation(process, options.delegation, userAgent(process), log);
  if (refusal !== undefined) return fail(refusal);
  const config = restConfigOf(fileReaderOf(process), kubeconfig, userAgent(process));
  if (typeof config === 'string') return fail(config);
  if (config.warning) log.plain('W', 'lab', config.warning);
  log.info('server.go:175', 'Starting Kubernetes Scheduler', { version: runningVersion(process) });
  const { GOGC = '', GOMAXPROCS = '', GOTRACEBACK = '' } = process.env;
  log.info('server.go:177', 'Golang settings', { GOGC, GOMAXPROCS, GOTRACEBACK });
  const fault = serveHealth(process, bindAddress, securePort, () => {
    return [...(options.isElected ? ['leaderElection'] : []), 'ping'];
  });
  if (fault !== undefined) return fail(fault);
  log.plain('I', 'secure_serving.go:211', `Serving securely on ${bindAddress}:${securePort}`);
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
  log.plain('E', 'server.go:292', '"Leaderelection lost"');
  return 1;
}

export const schedulerImages = releaseImages(NAME, kubeScheduler);
