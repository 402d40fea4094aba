// The lines of released/steps.txt and released/revisions.txt. Each starts with a lab and a number.
import { createHash } from 'node:crypto';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';

/** One line for each edition, with the steps that it added. */
export function formatEditions({ words: { id, steps } }: Lesson): string[] {
  const editions = new Set(steps.map(({ edition = 1 }) => edition));
  return [...editions]
    .sort((a, b) => a - b)
    .map((number) => {
      const added = steps.filter(({ edition = 1 }) => edition === number);
      return [id, number, ...added.map((step) => step.id)].join(' ');
    });
}

/** One line for each starting cluster that the lesson has had, with its hash. */
export function formatRevisions(lesson: Lesson): string[] {
  return [...(lesson.earlierRevisions ?? []), lesson].map(({ seed, topology }, at) => {
    // The recorded hashes use the field's released name, and the first generation's version.
    const text = JSON.stringify([seed, topology])
      .replace('"profile":', '"outfit":')
      .replace('"version":"previous"', '"version":"v1.35.7"');
    const hash = createHash('sha256').update(text).digest('hex');
    return `${lesson.words.id} ${at + 1} ${hash.slice(0, 12)}`;
  });
}

/**
 * Each line starts with a lab's name and an edition or revision number.
 * @returns the lines that are new, as `added`, and the released ones that changed, as `broken`
 */
export function compareWithReleased(released: readonly string[], current: readonly string[]) {
  const keyOf = (line: string): string => line.split(' ', 2).join(' ');
  const keys = new Set(released.map(keyOf));
  return {
    added: current.filter((line) => !keys.has(keyOf(line))),
    broken: released.filter((line) => !current.includes(line)),
  };
}
