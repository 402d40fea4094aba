import type { HostTask } from '../../cluster/kernel/index.ts';
import { observeCluster, type StateReader } from '../../observers/state/index.ts';
import { explain, isFailure, refuse } from '../../observers/why/index.ts';
import { explainOnTimeline } from '../../observers/why/past/index.ts';
import { prepareExperiment, type PreparedAnswer } from '../experiment/prepare.ts';
import type { WhyAnswer, WhyQuery } from '../protocol/protocol.ts';
import { parseWhyQuery } from './why-query.ts';
import type { LabContext } from '../server/running-lab.ts';
import type { Session } from '../session.ts';
import { openPast } from './kept-past.ts';

export { dropReruns } from './kept-past.ts';

/** How long a replay runs before the live lab and the page's requests get a turn. */
const SLICE_MS = 16;
/** How often a replay reports its progress. A shorter one reports none. */
const PROGRESS_MS = 200;

/** For labs with only etcd, which have no state of their own to report. */
const readers = new WeakMap<Session, StateReader>();

/** Replies at once, or after a replay that runs in slices. Returns a function that cancels it. */
export function answerWhy(context: LabContext, query: WhyQuery): () => void {
  const { clock, reply, session } = context;
  let sliceEndMs = 0;
  let progressMs = clock.now();
  const past = openPast(session, function* (nowUs, endUs) {
    const nowMs = clock.now();
    if (nowMs < sliceEndMs) return;
    if (nowMs - progressMs >= PROGRESS_MS) {
      progressMs = nowMs;
      reply({ type: 'why-replaying', nowUs, endUs });
    }
    // The live lab has loaded every module that its replay needs, so a yield is only a pause.
    yield 'why';
  });
  let task: HostTask<PreparedAnswer> | undefined = findAnswer(context, query, past);
  const runSlice = (): void => {
    if (!task) return;
    // The answer reads the live cluster too, which is mid-update while it waits for a module.
    if (session.isStalled) return clock.later(runSlice, SLICE_MS);
    sliceEndMs = clock.now() + SLICE_MS;
    const step = task.next();
    if (step.done) reply({ type: 'why', ...step.value });
    else clock.later(runSlice, 0);
  };
  runSlice();
  return () => (task = undefined);
}

function* findAnswer(
  { reporter, session }: LabContext,
  query: WhyQuery,
  past: ReturnType<typeof openPast>,
): HostTask<PreparedAnswer> {
  const { cluster, incident } = session;
  if (incident && !incident.score && !incident.isSolutionShown) {
    const refusal = 'Finding the cause is the incident. Ask again once you’ve resolved it.';
    return { answer: refuse(query, refusal) };
  }
  if (!reporter.state && !readers.has(session)) readers.set(session, observeCluster(cluster));
  const timeline = {
    cluster,
    read: reporter.state?.read ?? readers.get(session)!,
    isIncident: incident !== undefined,
    history: reporter.history,
    ...past,
  };
  try {
    return prepareExperiment(session, timeline, yield* explainOnTimeline(timeline, query));
  } catch (error) {
    return { answer: reportBug(query, error) };
  }
}

/** The outage as it is now, for an incident's debrief. */
export function explainIncident(session: Session, read: StateReader): WhyAnswer | undefined {
  return (session.lesson.incident?.symptom ?? [])
    .map((subject) => tryToExplain(session, read, parseWhyQuery([subject])))
    .find(isFailure);
}

function tryToExplain(
  { cluster, incident }: Session,
  read: StateReader,
  query: WhyQuery,
): WhyAnswer {
  try {
    return explain(cluster, read, query, incident !== undefined);
  } catch (error) {
    return reportBug(query, error);
  }
}

/** A reader can write anything to etcd, and a rule that trips over it mustn't end the lab. */
function reportBug(query: WhyQuery, error: unknown): WhyAnswer {
  return refuse(query, `The explanation failed, which is a bug in the lab: ${String(error)}`);
}
