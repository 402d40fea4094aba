import type { StepText } from '../../lessons/kit/definition/steps.ts';

const DEFAULT_SECONDS = 60;

/**
 * For a step that tells the reader to wait, the time to skip: the longest `sleep` in its solution.
 */
export function waitSecondsOf({
  solution,
  text,
}: Pick<StepText, 'solution' | 'text'>): number | undefined {
  if (!/\b(wait|skip|minutes?|seconds)\b/i.test(text)) return undefined;
  const script = solution.filter((line) => typeof line === 'string').join('\n');
  const sleeps = [...script.matchAll(/\bsleep (\d+)\b/g)].map((match) => Number(match[1]));
  return sleeps.length > 0 ? Math.max(...sleeps) : DEFAULT_SECONDS;
}
