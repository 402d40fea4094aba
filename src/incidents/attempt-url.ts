/* The `?attempt=` parameter of an incident's page. */
import { isAttemptCode } from '../../labs/host/protocol/attempt.ts';
import { findOpenAttempt, makeAttempt, setCurrentAttempt } from './attempts.ts';

/** This page's URL for another attempt. An embedded page stays embedded. */
export function attemptUrl(attempt: string): string {
  const url = new URL(location.href);
  url.hash = '';
  url.searchParams.set('attempt', attempt);
  return url.href;
}

/** Picks the attempt and puts it in the URL. Returns undefined if the URL has an invalid one. */
export function chooseAttempt(incident: string, causeCount: number): string | undefined {
  const attempt =
    new URLSearchParams(location.search).get('attempt') ??
    findOpenAttempt(incident, causeCount) ??
    makeAttempt(incident, causeCount);
  if (!isAttemptCode(attempt, causeCount)) return undefined;
  setCurrentAttempt(incident, attempt);
  history.replaceState(history.state, '', attemptUrl(attempt) + location.hash);
  return attempt;
}

export function startNewAttempt(incident: string, causeCount: number): void {
  location.assign(attemptUrl(makeAttempt(incident, causeCount)));
}
