// Skips each repeated step as a reader would, and works through the step that it leads to.
import { expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { playUpTo } from '../../labs/host/steps/play-step.ts';
import { findLesson, lessons } from '../../labs/lessons/index.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { sampled } from '../sampling.ts';
import { followText } from './chapter-reader.ts';
import { actionsOfTask } from './chapter-text.ts';
import { resultOf } from './essentials-tasks.ts';

const WAIT_SECONDS_MAX = 900;

function runWhile(session: Session, isWaiting: () => boolean): void {
  for (let seconds = 0; seconds < WAIT_SECONDS_MAX && isWaiting(); seconds++) {
    session.runTo(session.nowUs + SECOND);
  }
}

/** Like the page after a skip, this sets the step up only if the lab says that it needs it. */
function workThrough(session: Session, { id, tasks = [] }: StepText): void {
  if (resultOf(session, id).needsSetup) session.setUp(id);
  runWhile(session, () => session.isSolving);
  expect(resultOf(session, id), `${id} is ready`).not.toHaveProperty('needsSetup');
  expect(resultOf(session, id).tasksDone, `${id} hasn’t begun`).toBe(0);
  for (const [at, task] of tasks.entries()) {
    // `prints` may describe an object that a skipped step would have created.
    const actions = actionsOfTask({ ...task, prints: '' });
    expect(followText(session, actions, 0), task.text).toEqual([]);
    if (task.waitSeconds) runWhile(session, () => resultOf(session, id).tasksDone === at);
  }
  expect(resultOf(session, id)).toMatchObject({ id, state: 'passed' });
}

const repeats = lessons.flatMap(({ declared: steps = [], words }) =>
  steps.filter((step) => step.repeats).map(({ id }) => ({ chapter: words.id, from: id, steps })),
);

// Where a skip ends depends on how much of Essentials the reader has done.
const skips = repeats.flatMap(({ chapter, from, steps }) => {
  const ids = steps.map(({ id }) => id);
  const repeatOf = (id: string) => steps.find((step) => step.id === id)!.repeats;
  const originalOf = (id: string): string | undefined => {
    const repeat = repeatOf(id);
    return repeat && `${repeat.lab}/${repeat.step}`;
  };
  return ids.slice(ids.indexOf(from) + 1).flatMap((to) => {
    const skipped = ids.slice(ids.indexOf(from), ids.indexOf(to));
    const done = skipped.map(originalOf);
    const isPossible = !done.includes(undefined) && !done.includes(originalOf(to));
    const isOffered = !repeatOf(to)?.isMidExperiment;
    return isPossible && isOffered ? [{ chapter, from, to, skipped }] : [];
  });
});

// CI takes the first skip of two chapters, which have different clusters.
const inCi = ['wish', 'external'].map((lab) => skips.find(({ chapter }) => chapter === lab));
const chosen = sampled(skips, {
  ci: (skip) => inCi.includes(skip),
  deep: 6,
  name: ({ chapter }) => chapter,
});

test.each(chosen)(
  '$chapter: skipping from $from to $to',
  async ({ chapter, from, skipped, to }) => {
    const lesson = findLesson(chapter)!;
    const session = await openSession({ lesson });
    playUpTo(session, from, () => undefined);
    const { steps } = lesson.words;
    workThrough(
      session,
      steps.find(({ id }) => id === to)!,
    );
    expect(skipped.filter((id) => resultOf(session, id).state === 'passed')).toEqual([]);
  },
);
