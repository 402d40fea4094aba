/* A resolved incident's result as text, for the page, the terminal and the Markdown debrief. */
import type { Setbacks } from './incident.ts';

export const HINT_COUNT = 3;

export interface Score {
  /** Simulated seconds from when the reader was paged until the check passed. */
  readonly seconds: number;
  readonly hints: number;
  readonly isSolutionShown: boolean;
  /** Absent if the run that resolved the incident is no longer open. */
  readonly setbacks?: Setbacks | undefined;
}

/**
 * @param helpScope Qualifies the number of hints, for a caller that doesn't know of all of them.
 * @param timing For an on-call check, which has its own clock.
 */
export function formatResult(
  score: Score,
  helpScope = '',
  timing = `Resolved in ${formatSeconds(score.seconds)} of cluster time`,
): string {
  const { hints, isSolutionShown, setbacks } = score;
  const help = isSolutionShown ? 'the solution' : formatCount(hints, 'hint') + helpScope;
  const sentences = [`${timing}, with ${help}.`];
  if (setbacks) sentences.push(formatSetbacks(setbacks));
  if (setbacks?.loneFailures) sentences.push('A single failed request doesn’t count as downtime.');
  return sentences.join(' ');
}

function formatSetbacks({ downtimeSeconds: { api, customers }, failedChecks }: Setbacks): string {
  const outages = [
    ...(customers > 0 ? [`${formatSeconds(customers)} of customer downtime`] : []),
    ...(api > 0 ? [`${formatSeconds(api)} of API downtime`] : []),
  ];
  const downtime = outages.join(' and ') || 'no extra downtime';
  return `You had ${formatCount(failedChecks, 'failed check')}, and caused ${downtime}.`;
}

function formatCount(count: number, noun: string): string {
  return `${count || 'no'} ${noun}${count === 1 ? '' : 's'}`;
}

export function formatSeconds(seconds: number): string {
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}
