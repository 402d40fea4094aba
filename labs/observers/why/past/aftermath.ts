/* Traces a symptom that has outlasted its fault, by asking again just before the repair. */
import { MILLISECOND, type HostTask } from '../../../cluster/kernel/index.ts';
import { formatTime } from '../finding.ts';
import { explain } from '../index.ts';
import type { ChangeLog } from '../recording/change-log.ts';
import type { WhyAnswer, WhyLink } from '../why-shape.ts';
import { CHANGE_KINDS } from './failed-command.ts';
import type { Run, Timeline } from './timeline.ts';

/** How many of the latest changes are tried as the repair. */
const SUSPECTS_MAX = 6;
/** An API write is noted a little after etcd has stored it. */
const LEAD_US = 100 * MILLISECOND;

const causesIn = ({ links }: WhyAnswer) => links.flatMap(({ causes = [] }) => causes);

type Recovery = NonNullable<WhyLink['recovery']>;

export function* withRepairedFault(lab: Timeline, answer: WhyAnswer): HostTask<WhyAnswer> {
  const faults = yield* findFaults(lab, answer);
  if (faults.size === 0) return answer;
  const told = new Set<string>();
  const links = answer.links.map((link): WhyLink => {
    const fault = link.recovery && faults.get(link.recovery);
    if (!fault) return link;
    const { deadEnd: _, ...waiting } = link;
    const causes = fault.causes!.filter(({ text }) => !told.has(text) && told.add(text));
    return causes.length > 0
      ? { ...waiting, causes, text: `${link.text} ${fault.text}` }
      : { ...waiting, text: `${link.text} That’s left over from the same fault.` };
  });
  return {
    ...answer,
    links,
    summary: answer.tracedSummary ?? answer.summary,
    outcome: links.some(({ deadEnd }) => deadEnd) ? 'partial' : 'explained',
  };
}

/** When the reader last changed something, oldest first. */
function listSuspectTimes({ cluster }: Run, sinceUs: number, untilUs: number): number[] {
  const timesUs = CHANGE_KINDS.flatMap((kind) =>
    [...(cluster.kernel.changes as ChangeLog).read(kind).values()].flatMap((list) =>
      list.flatMap(({ atUs, by }) => (by === 'reader' ? atUs : [])),
    ),
  ).filter((atUs) => atUs >= sinceUs && atUs <= untilUs);
  return [...new Set(timesUs)].sort((a, b) => a - b).slice(-SUSPECTS_MAX);
}

/** One replay serves every link that's waiting. Each gets the latest repair of its subject. */
function* findFaults(lab: Timeline, answer: WhyAnswer): HostTask<Map<Recovery, WhyLink>> {
  const faults = new Map<Recovery, WhyLink>();
  const waits = answer.links.flatMap(({ recovery }) => recovery ?? []);
  const { asOfUs = lab.cluster.kernel.nowUs } = answer;
  const timesUs = listSuspectTimes(lab, Math.min(...waits.map(({ sinceUs }) => sinceUs)), asOfUs);
  if (timesUs.length === 0) return faults;
  const askAll = ({ cluster, read }: Run): WhyAnswer[] =>
    waits.map(({ query }) => explain(cluster, read, query, lab.isIncident));
  // The live lab goes on during the replay, so it has to be read first.
  const current = answer.asOfUs === undefined ? askAll(lab) : undefined;
  const rerun = yield* lab.rerun(asOfUs);
  const samples = new Map<number, WhyAnswer[]>();
  for (const atUs of timesUs) {
    yield* rerun.runTo(atUs - LEAD_US);
    samples.set(atUs, askAll(rerun));
  }
  if (!current) yield* rerun.runTo(asOfUs);
  const standing = [answer, ...(current ?? askAll(rerun))].flatMap(causesIn);
  for (const [atUs, answers] of samples) {
    for (const [at, before] of answers.entries()) {
      if (before.outcome !== 'explained' || atUs < waits[at]!.sinceUs) continue;
      const causes = causesIn(before).filter(
        (one) => !standing.some(({ text }) => text === one.text),
      );
      const text = `Before the repair at ${formatTime(atUs)}: “${before.summary}”`;
      // A cause without a time is only an earlier stage of the same recovery.
      if (causes.some((one) => one.atUs > 0)) faults.set(waits[at]!, { text, causes });
    }
  }
  return faults;
}
