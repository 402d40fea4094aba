/* A check before its clock starts, and while it runs. */
import { useState } from 'preact/hooks';
import { linkTo } from '../../link-to.ts';
import type { Course } from '../../progress/course.ts';
import Assumes from '../../progress/next-step/Assumes.tsx';
import {
  isMarkdownIncident,
  pathOfAssignment,
  type Assignment,
} from '../../progress/practice/check-link.ts';
import {
  changeRun,
  checkOf,
  formatClock,
  isFixed,
  LIMIT_MINUTES,
  LIMIT_MS,
  startRun,
  type Run,
} from '../../progress/practice/on-call-run.ts';

export function Briefing({
  assignments,
  course,
}: {
  assignments: readonly Assignment[];
  course: Course;
}) {
  const [isRefused, setRefused] = useState(false);
  const incidents = course.incidents.filter(({ id }) => assignments.some((one) => one.id === id));
  return (
    <>
      <p>
        You get three tickets, each for a broken cluster. Find the cause, fix it, and select{' '}
        <em>Check my fix</em>. Take them in any order.
        {assignments.some(({ id }) => isMarkdownIncident(id)) &&
          ' Your team’s own incidents notice a fix by themselves.'}
      </p>
      <ul>
        <li>
          You have {LIMIT_MINUTES} minutes in total, and can take it once. The clock can’t be
          paused.
        </li>
        <li>
          There are no hints and no live diagram. If a fix is refused, you’re told why, and the
          result counts that as help. You can reload, but work on a ticket in only one tab.
        </li>
        <li>
          The result lists what you fixed, when, any downtime that you caused, and every command,
          even one that you undo. It stays in this browser until you print or send it.
        </li>
      </ul>
      <Assumes slugs={incidents.flatMap(({ assumes }) => assumes)} />
      <p>
        <button
          type="button"
          class="button primary"
          onClick={() => setRefused(!startRun(assignments, Date.now()))}
        >
          Start the clock
        </button>
      </p>
      {isRefused && (
        <p class="q-failure" role="alert">
          The check hasn’t started, because this browser’s storage is full or blocked.
          <a href={linkTo('/progress/#browser-storage')}>How to fix this</a>
        </p>
      )}
    </>
  );
}

export function Tickets({ run }: { run: Run }) {
  const end = (): void => {
    if (confirm('End the check now? You can’t resume it.'))
      changeRun(run, { isEnded: true }, Date.now());
  };
  return (
    <>
      <h2>
        <span role="timer">{formatClock(LIMIT_MS - run.elapsedMs)}</span> left
      </h2>
      <ol class="q-tickets">
        {run.outcomes.map((outcome) => (
          <li key={outcome.id} data-fixed={isFixed(outcome) || undefined}>
            <a href={linkTo(pathOfAssignment(checkOf(run), outcome))}>{outcome.title}</a>
            <span>{isFixed(outcome) ? 'Fixed' : outcome.cause ? 'In progress' : 'Not opened'}</span>
          </li>
        ))}
      </ol>
      <p>
        <button type="button" class="button" onClick={end}>
          End the check now
        </button>
      </p>
    </>
  );
}
