import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { perSecond, repeatedCostOf, type Cost } from './cost.ts';

const SPAN_S = 300;
const RUNS = 7;

/** Virtual seconds per real second for an idle lab in Node, as the median of several runs. */
export async function idleSpeed(lesson: string): Promise<Cost> {
  const session = await openSession({ lesson: findLesson(lesson)! });
  const idle = (): void => {
    session.advance(session.nowUs + SPAN_S * 1_000_000, Number.MAX_SAFE_INTEGER);
  };
  return perSecond(SPAN_S, repeatedCostOf(RUNS, idle));
}
