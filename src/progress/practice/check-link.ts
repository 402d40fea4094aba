/*
 * A check is its list of attempts, so everyone who opens its link gets the same causes:
 *
 *     /on-call-check/?attempts=pods-pending.3k7f2q,team/checkout-down.1a2b3c,no-room.1x8y9z
 */
import { isAttemptCode, makeAttemptCode } from '../../../labs/host/protocol/attempt.ts';
import type { CourseIncident } from '../course.ts';

export const INCIDENT_COUNT = 3;

export interface Assignment {
  readonly id: string;
  readonly title: string;
  readonly attempt: string;
}

export function makeCheck(incidents: readonly CourseIncident[], random = Math.random): string {
  return formatCheck(
    incidents.map(({ causeCount, id }) => ({ id, attempt: makeAttemptCode(causeCount, random) })),
  );
}

export function formatCheck(assignments: readonly Omit<Assignment, 'title'>[]): string {
  return assignments.map(({ attempt, id }) => `${id}.${attempt}`).join(',');
}

/** Returns a message for the reader if the link can't be used. */
export function parseCheck(
  text: string,
  incidents: readonly CourseIncident[],
): Assignment[] | string {
  // Mail wraps long links, and a sentence's punctuation gets copied with them.
  const entries = text
    .toLowerCase()
    .replace(/\s/g, '')
    .replace(/\W{1,3}$/, '')
    .split(',');
  if (entries.length !== INCIDENT_COUNT) {
    const count = entries.filter(Boolean).length;
    return `A check has ${INCIDENT_COUNT} incidents, but this link lists ${count}.`;
  }
  const assignments: Assignment[] = [];
  for (const entry of entries) {
    const [id = '', ...code] = entry.split('.');
    const attempt = code.join('.');
    const incident = incidents.find((one) => one.id === id);
    if (incident === undefined) return `This site has no incident “${id.slice(0, 60)}”.`;
    if (!isAttemptCode(attempt, incident.causeCount))
      return `The attempt code for “${id}” isn’t valid.`;
    if (assignments.some((one) => one.id === id)) return `This link lists “${id}” twice.`;
    assignments.push({ id, title: incident.title, attempt });
  }
  return assignments;
}

export function pathOfCheck(check: string): string {
  return `/on-call-check/?attempts=${check}`;
}

/** One that `--labs` has published. It has a single cause, and nothing measures its downtime. */
export function isMarkdownIncident(id: string): boolean {
  return id.startsWith('labs/');
}

export function pathOfAssignment(check: string, { attempt, id }: Assignment): string {
  if (isMarkdownIncident(id)) return `/${id}/?check=${check}`;
  return `/incidents/${id}/?attempt=${attempt}&check=${check}`;
}
