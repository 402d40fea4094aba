import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { median } from './median.ts';
import { timeOf } from './reference.ts';

const SPAN_S = 300;
const RUNS = 7;

/** Virtual seconds per real second for an idle lab in Node, as the median of several runs. */
export async function idleSpeed(lesson: string): Promise<number> {
  const session = await openSession({ lesson: findLesson(lesson)! });
  const speeds = Array.from({ length: RUNS }, () => {
    const untilUs = session.nowUs + SPAN_S * 1_000_000;
    return SPAN_S / (timeOf(() => session.advance(untilUs, Number.MAX_SAFE_INTEGER)) / 1_000);
  });
  return Math.round(median(speeds));
}
