/* Traces a symptom that has outlasted its fault, by asking again just before the repair. */
import { MILLISECOND, type HostTask } from '../../../cluster/kernel/index.ts';
import { formatTime } from '../finding.ts';
import { explain } from '../index.ts';
import type { ChangeLog } from '../recording/change-log.ts';
import type { WhyAnswer, WhyLink, WhyQuery } from '../why-shape.ts';
import { CHANGE_KINDS } from './failed-command.ts';
import { keyOf, type Run, type Timeline } from './timeline.ts';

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
  const ask = ({ cluster, read }: Run, query: WhyQuery): WhyAnswer =>
    explain(cluster, read, query, lab.isIncident);
  // The live lab goes on during the replay, so it has to be read first.
  const current =
    answer.asOfUs === undefined ? waits.map(({ query }) => ask(lab, query)) : undefined;
  const rerun = lab.rerun(current ? timesUs.at(-1)! : asOfUs);
  function* askAllAt(atUs: number): HostTask<WhyAnswer[]> {
    const answers: WhyAnswer[] = [];
    for (const { query } of waits) {
      const replay = function* (): HostTask<WhyAnswer> {
        yield* rerun.runTo(atUs);
        return ask(rerun, query);
      };
      answers.push(yield* lab.remember(`state ${atUs} ${keyOf(query)}`, replay));
    }
    return answers;
  }
  const samples = new Map<number, WhyAnswer[]>();
  for (const atUs of timesUs) samples.set(atUs, yield* askAllAt(atUs - LEAD_US));
  const standing = [answer, ...(current ?? (yield* askAllAt(asOfUs)))].flatMap(causesIn);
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
