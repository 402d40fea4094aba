/* What a host provides so that the rules can be run at an earlier moment. */
import type { HostTask } from '../../../cluster/kernel/index.ts';
import type { Cluster } from '../../../topology/cluster.ts';
import type { HistoryLog } from '../../history/index.ts';
import type { StateReader } from '../../state/index.ts';
import { formatTime, present, type Finding, type Findings } from '../finding.ts';
import { lowerFirst } from '../statement.ts';
import type { WhyQuery } from '../why-shape.ts';
import { World } from '../world.ts';

export interface Run {
  readonly cluster: Cluster;
  readonly read: StateReader;
  readonly isIncident: boolean;
}

/** A second run of the same lab. It only goes forward, and can be read once `runTo` has run. */
export interface Rerun extends Run {
  /** Includes the inputs of that microsecond. */
  runTo(atUs: number): HostTask;
}

export interface Timeline extends Run {
  /** Marks need it. For a command, it only saves a replay. */
  readonly history: HistoryLog | undefined;
  /** @throws {OutOfReach} If the run can't be repeated up to `untilUs`. */
  rerun(untilUs: number): Rerun;
  /** Returns what `read` gave for an earlier question, so `read` may look only at the past. */
  remember<T>(key: string, read: () => HostTask<T>): HostTask<T>;
}

/** Its message is for the reader. */
export class OutOfReach extends Error {}

/** Names a question about no particular moment, for `remember`. */
export const keyOf = (query: WhyQuery): string => JSON.stringify(query);

export const worldOf = ({ cluster, isIncident, read }: Run): World =>
  new World(cluster, read, isIncident);

export function* worldAt(rerun: Rerun, atUs: number): HostTask<World> {
  yield* rerun.runTo(atUs);
  return worldOf(rerun);
}

/** Dates each link of a failure that's over by the time that an answer describes. */
export function asOf(atUs: number, findings: Findings): Finding[] {
  const date = (text: string): string => `As of ${formatTime(atUs)}, ${lowerFirst(text)}`;
  return present(findings).map((finding) => {
    const { because = [], causes, detail, effect, otherwise, perHost, place } = finding;
    const { reason, remarks = [], text, topic } = finding;
    return {
      text: date(text),
      ...(perHost && {
        perHost: { ...perHost, format: (hosts, areMany) => date(perHost.format(hosts, areMany)) },
      }),
      reason,
      effect,
      detail,
      remarks,
      place,
      topic,
      because: asOf(atUs, because),
      causes,
      otherwise,
    };
  });
}
