/* The `?attempt=` and `?check=` parameters of an incident's page. */
import { isAttemptCode } from '../../labs/host/protocol/attempt.ts';
import { readResults } from '../progress/incident-results.ts';
import { findOpenAttempt, makeAttempt, setCurrentAttempt } from './attempts.ts';

/** This page's URL for another attempt. An embedded page stays embedded. */
export function attemptUrl(attempt: string): string {
  const url = new URL(location.href);
  url.hash = '';
  if (url.searchParams.get('attempt') !== attempt) url.searchParams.delete('check');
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
  // Otherwise the incident's plain URL would open the check's cause, with hints.
  const isInCheck = checkFromUrl(incident, attempt) !== undefined;
  // Rereading a debrief mustn't lose the attempt that the reader is working on.
  const isResolved = readResults(incident).some((result) => result.attempt === attempt);
  if (!isInCheck && !isResolved) setCurrentAttempt(incident, attempt);
  history.replaceState(history.state, '', attemptUrl(attempt) + location.hash);
  return attempt;
}

/** The on-call check that this attempt is part of: see progress/practice/check-link.ts. */
export function checkFromUrl(incident: string, attempt: string): string | undefined {
  const check = new URLSearchParams(location.search).get('check');
  return check?.split(',').includes(`${incident}.${attempt}`) ? check : undefined;
}

export function startNewAttempt(incident: string, causeCount: number): void {
  location.assign(attemptUrl(makeAttempt(incident, causeCount)));
}
