import type { StepText } from '../../../labs/lessons/steps.ts';

const DEFAULT_SECONDS = 60;

/** How long to skip for a step that tells the reader to wait: its solution's longest sleep. */
export function waitSecondsOf({
  solution,
  text,
}: Pick<StepText, 'solution' | 'text'>): number | undefined {
  if (!/\b(wait|skip|minutes?|seconds)\b/i.test(text)) return undefined;
  const script = solution.filter((line) => typeof line === 'string').join('\n');
  const sleeps = [...script.matchAll(/\bsleep (\d+)\b/g)].map((match) => Number(match[1]));
  return sleeps.length > 0 ? Math.max(...sleeps) : DEFAULT_SECONDS;
}
