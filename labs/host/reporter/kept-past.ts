/*
 * What questions about a lab's past leave behind for the next one: their replays, and what was read
 * from them.
 *
 * A cluster can't be copied or run backward. So a replay that stopped before a question's moment
 * goes on from there, and only a new question about a moment before all of them starts a new one.
 */
import type { HostTask } from '../../cluster/kernel/index.ts';
import { setNewest } from '../../observers/inside/recording/actions.ts';
import type { Rerun, Timeline } from '../../observers/why/past/timeline.ts';
import type { Session } from '../session.ts';
import { checkReach, openRerun, type SessionRerun } from './rerun.ts';

/** One question can need two: for its moment, and for a fault that was repaired before that. */
const RERUNS_MAX = 2;
/** Copies of a cluster with more processes, which is about 300 pods, would take too much memory. */
const PROCESSES_MAX = 700;
const READINGS_MAX = 200;

/** Runs often during a replay, and may yield to let the live lab go on. */
type Pause = (nowUs: number, endUs: number) => HostTask;

interface KeptPast {
  /** The least recently used comes first. */
  reruns: SessionRerun[];
  readonly readings: Map<string, unknown>;
}

const kept = new WeakMap<Session, KeptPast>();

/** Opens a lab's past for one question. An earlier question about that lab must not go on. */
export function openPast(live: Session, pause?: Pause): Pick<Timeline, 'remember' | 'rerun'> {
  const past: KeptPast = kept.get(live) ?? { reruns: [], readings: new Map() };
  kept.set(live, past);
  const inUse = new Set<SessionRerun>();

  function* take(fromUs: number, untilUs: number): HostTask<SessionRerun> {
    past.reruns = past.reruns.filter((rerun) => rerun.isCurrent());
    const [nearest] = past.reruns
      .filter((rerun) => !inUse.has(rerun) && rerun.session.nowUs <= fromUs)
      .sort((a, b) => b.session.nowUs - a.session.nowUs);
    const rerun = nearest ?? (yield* openRerun(live, untilUs, pause && (() => pause(0, untilUs))));
    rerun.cluster.kernel.pause = pause && (() => pause(rerun.session.nowUs, untilUs));
    inUse.add(rerun);
    const others = past.reruns.filter((other) => other !== rerun);
    past.reruns = isLarge(live) ? [] : [...others, rerun].slice(-RERUNS_MAX);
    return rerun;
  }

  return {
    rerun(untilUs) {
      checkReach(live, untilUs);
      return chooseAtFirstRun((fromUs) => take(fromUs, untilUs), live.incident !== undefined);
    },
    *remember<T>(key: string, read: () => HostTask<T>): HostTask<T> {
      const reading = past.readings.has(key) ? (past.readings.get(key) as T) : yield* read();
      setNewest(past.readings, key, reading, READINGS_MAX);
      return reading;
    },
  };
}

/** Frees the replays' memory, and keeps what was read from them. */
export function dropReruns(live: Session): void {
  const past = kept.get(live);
  if (past) past.reruns = [];
}

/** Which replay can serve a question depends on the first moment that the question looks at. */
function chooseAtFirstRun(take: (fromUs: number) => HostTask<Rerun>, isIncident: boolean): Rerun {
  let chosen: Rerun | undefined;
  return {
    isIncident,
    get cluster() {
      return chosen!.cluster;
    },
    get read() {
      return chosen!.read;
    },
    *runTo(atUs) {
      chosen ??= yield* take(atUs);
      yield* chosen.runTo(atUs);
    },
  };
}

function isLarge({ cluster }: Session): boolean {
  const processes = cluster.kernel.hosts.reduce((sum, host) => sum + host.processes.size, 0);
  return processes > PROCESSES_MAX;
}
