import { leaseKind } from '../../api/index.ts';
import { SECOND, type Process, type Task } from '../../kernel/index.ts';
import type { ElectionBug } from './election-bug.ts';
import { EventRecorder } from '../events/recorder.ts';
import { makeIdentity } from './identity.ts';
import type { Klog } from '../../logging/klog.ts';
import { LeaderElector, type ElectionTimes } from './leader-election.ts';
import { ResourceClient } from '../rest/resource.ts';
import { RestClient, type RestConfig } from '../rest/rest.ts';

export interface CandidateOptions {
  /** The component's name, such as `kube-controller-manager`. */
  readonly program: string;
  readonly lock: { readonly namespace: string; readonly name: string };
  readonly times: ElectionTimes;
  readonly bugs?: ReadonlySet<ElectionBug> | undefined;
}

/**
 * Runs a component's leader election, and records an Event when it wins.
 *
 * Call `acquire`, then do the leader's work until `renew` returns. Call `release` to give up the
 * Lease on shutdown.
 */
export class Candidate {
  readonly #candidacy: CandidateOptions;
  readonly #client: RestClient;
  readonly #log: Klog;
  readonly #elector: LeaderElector;

  constructor(process: Process, config: RestConfig, log: Klog, candidacy: CandidateOptions) {
    const { lock, times, bugs } = candidacy;
    const userAgent = `${config.userAgent}/leader-election`;
    this.#candidacy = candidacy;
    this.#client = new RestClient(process, { ...config, userAgent });
    this.#log = log;
    const timeoutUs = Math.max(SECOND, times.renewDeadlineUs / 2);
    const leases = new ResourceClient(this.#client, leaseKind, lock.namespace, timeoutUs);
    const identity = makeIdentity(process);
    const options = { leases, ...lock, identity, times, log };
    this.#elector = new LeaderElector(process, { ...options, ...(bugs && { bugs }) });
  }

  /** The identity of the last observed leader. */
  get leader(): string {
    return this.#elector.leader;
  }

  /** When the last observed leader's Lease expires. */
  get leaseExpiryUs(): number | undefined {
    return this.leader === '' ? undefined : this.#elector.expiryUs;
  }

  get leaseRenewTime(): string | undefined {
    return this.#elector.renewTime;
  }

  /** Waits until this candidate is the leader. */
  *acquire(): Task<void> {
    yield* this.#elector.acquire();
    const { host, kernel, nowUs } = this.#client.process;
    const what = `${this.#candidacy.program} leader`;
    kernel.trace.add({ atUs: nowUs, kind: 'role', from: host.name, what });
    this.#recordLeaderEvent();
  }

  /** Keeps renewing the Lease, and returns when leadership is lost. */
  renew(): Task<void> {
    return this.#elector.renew();
  }

  release(): Task<void> {
    return this.#elector.release();
  }

  /** Source: client-go tools/leaderelection/resourcelock/leaselock.go `RecordEvent` */
  #recordLeaderEvent(): void {
    const { program, lock } = this.#candidacy;
    const [kind, apiVersion] = ['Lease', 'coordination.k8s.io/v1'];
    const object = `${lock.namespace}/${lock.name}`;
    const [type, reason] = ['Normal', 'LeaderElection'] as const;
    const message = `${this.leader} became leader`;
    const fields = { object, fieldPath: '', kind, apiVersion, type, reason, message };
    this.#log.info('event.go:389', 'Event occurred', fields);
    const recorder = new EventRecorder(this.#client.process, this.#client, { component: program });
    recorder.record({ kind, apiVersion, ...lock }, type, reason, message);
  }
}
