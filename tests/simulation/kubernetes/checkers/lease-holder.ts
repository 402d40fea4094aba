import type { Lease } from '../../../../labs/cluster/api/index.ts';
import { SECOND, type Process } from '../../../../labs/cluster/kernel/index.ts';
import type { StackedCluster } from '../cluster.ts';
import type { AcceptedWrite } from '../write-observer.ts';
import type { Checker, Finding } from './checker.ts';

const LEASE = 'leases kube-system/kube-controller-manager';
const MANAGER = 'system:kube-controller-manager';

/** @see component-base config/v1alpha1/defaults.go */
const RENEW_DEADLINE_US = 10 * SECOND;
const RETRY_US = 2 * SECOND;
/** The request timeout. A renewal may be accepted this long before its response arrives. */
const CALL_US = 5 * SECOND;
/** How long a leader may keep leading after its last renewal, not counting time spent frozen. */
const LEADS_AFTER_RENEWAL_US = RETRY_US + RENEW_DEADLINE_US + CALL_US;
/** How long two leaders may overlap, given that the other candidates wait 15 s. */
const OVERLAP_US = LEADS_AFTER_RENEWAL_US - 15 * SECOND;

/** A Lease holder, according to the writes that the API servers accepted. */
interface Leadership {
  readonly process: Process;
  readonly sinceUs: number;
}

/**
 * Checks that only one controller manager considers itself the leader, and that only the Lease
 * holder's controllers write. A write is judged by when it was requested, because requests in
 * flight may complete after the Lease changes hands.
 *
 * A Lease doesn't provide fencing, so two cases that client-go can't prevent are allowed:
 * - A leader only gives up after failing to renew for ten seconds. One that was frozen past the
 *   Lease's expiry keeps acting for that long after it resumes. Its stale writes fail on their
 *   resourceVersions, which another checker covers.
 * - If the response to a renewal is late, two leaders may overlap for two seconds.
 *
 * @see client-go tools/leaderelection/leaderelection.go `renew`. The package comment says that it
 * "does not guarantee that only one client is acting as a leader".
 */
export function checkLeaseHolder(): Checker {
  const leaderships: Leadership[] = [];
  const clocks = new Clocks();
  return {
    onWrite(write) {
      const { process, acceptedUs } = write;
      if (process === undefined || write.user !== MANAGER) return undefined;
      if (isOfLease(write)) {
        if (leaderships.at(-1)?.process !== process)
          leaderships.push({ process, sinceUs: acceptedUs });
        clocks.restart(process);
        return undefined;
      }
      if (write.userAgent.endsWith('/leader-election')) return undefined;
      return checkWrite(write, process, leaderships, clocks);
    },
    look(cluster) {
      clocks.look(cluster);
      return checkBeliefs(cluster, leaderships, clocks);
    },
  };
}

/** Tracks each controller manager's run time since its last renewal, and when it was unfrozen. */
class Clocks {
  readonly #ranUs = new Map<Process, number>();
  readonly #frozen = new Set<Process>();
  readonly #wokeAtUs = new Map<Process, number>();
  #lookedAtUs = 0;

  restart(process: Process): void {
    this.#ranUs.set(process, 0);
  }

  ranUs(process: Process): number {
    return this.#ranUs.get(process) ?? 0;
  }

  /** Whether the process was unfrozen too recently to know that it lost the Lease. */
  wasJustResumed(process: Process, nowUs: number): boolean {
    const wokeAtUs = this.#wokeAtUs.get(process);
    return wokeAtUs !== undefined && nowUs - wokeAtUs <= RENEW_DEADLINE_US;
  }

  look({ nowUs, managers }: StackedCluster): void {
    const passedUs = nowUs - this.#lookedAtUs;
    this.#lookedAtUs = nowUs;
    for (const { process } of managers) {
      if (process.state === 'stopped') this.#frozen.add(process);
      else if (this.#frozen.delete(process)) this.#wokeAtUs.set(process, nowUs);
      else this.#ranUs.set(process, this.ranUs(process) + passedUs);
    }
  }
}

function isOfLease({ what, object }: AcceptedWrite): boolean {
  if (what.endsWith(LEASE)) return true;
  const isNew = what === 'create leases kube-system/';
  return isNew && (object as Lease).metadata.name === 'kube-controller-manager';
}

function checkWrite(
  { what, askedUs }: AcceptedWrite,
  process: Process,
  leaderships: readonly Leadership[],
  clocks: Clocks,
): Finding | undefined {
  const leadership = leaderships.findLast(({ sinceUs }) => sinceUs <= askedUs);
  if (leadership?.process === process || clocks.wasJustResumed(process, askedUs)) return undefined;
  if (leadership !== undefined && askedUs - leadership.sinceUs <= OVERLAP_US) return undefined;
  const asked = `${nameOf(process)} asked to ${what} at ${seconds(askedUs)}`;
  const holder =
    leadership === undefined
      ? 'nobody'
      : `${nameOf(leadership.process)} since ${seconds(leadership.sinceUs)}`;
  return { rule: 'only the Lease holder acts', what: `${asked}, but the holder is ${holder}` };
}

function checkBeliefs(
  { managers, nowUs }: StackedCluster,
  leaderships: readonly Leadership[],
  clocks: Clocks,
): Finding | undefined {
  const holder = leaderships.at(-1);
  for (const { process, view } of managers) {
    if (!view.isLeader || process.state !== 'running') continue;
    const ranUs = clocks.ranUs(process);
    if (ranUs > LEADS_AFTER_RENEWAL_US) {
      const what = `${nameOf(process)} leads, ${seconds(ranUs)} of run time after its last renewal`;
      return { rule: 'a leader renews its Lease or exits', what };
    }
    if (!holder || holder.process === process || clocks.wasJustResumed(process, nowUs)) continue;
    if (nowUs - holder.sinceUs <= OVERLAP_US) continue;
    const since = `${nameOf(holder.process)} holds the Lease since ${seconds(holder.sinceUs)}`;
    return { rule: 'only the Lease holder acts', what: `${nameOf(process)} leads, but ${since}` };
  }
  return undefined;
}

function nameOf({ host, pid }: Process): string {
  return `${host.name}[${pid}]`;
}

function seconds(us: number): string {
  return `${(us / SECOND).toFixed(3)} s`;
}
