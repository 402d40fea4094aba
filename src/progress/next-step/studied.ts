import { countSteps } from '../status.ts';
import { isPassed, readAttempts } from '../practice/checkpoint-attempts.ts';
import type { Chapter, Course } from '../course.ts';

/** Someone who skipped a step or two isn't sent back for them. */
const STEPS_SHARE = 2 / 3;

/** The slugs of the chapters that the reader has mostly done, or whose checkpoint they passed. */
export function readStudied({ parts }: Course): Set<string> {
  const chapters = parts.flatMap((part) =>
    part.checkpoint && readAttempts(part.checkpoint).some(isPassed)
      ? part.chapters
      : part.chapters.filter(isMostlyDone),
  );
  return new Set(chapters.map(({ slug }) => slug));
}

/** Whether the site can tell that the reader has done it. */
export function hasSteps({ labs }: Chapter): boolean {
  return labs.some(({ guided }) => guided.length > 0);
}

function isMostlyDone({ labs }: Chapter): boolean {
  const { done, total } = countSteps(labs, 'guided');
  return done > 0 && done >= total * STEPS_SHARE;
}
