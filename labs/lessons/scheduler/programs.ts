/* What the reader's programs asked the scheduler for. */
import type { ProgramRun } from '../kit/definition/lesson.ts';

/** Finds a field in what the program wrote to the API, and returns that request's body. */
export function findWritten({ requests }: ProgramRun, field: RegExp): string | undefined {
  return requests.find(({ body, status = 500 }) => status < 400 && field.test(body))?.body;
}
