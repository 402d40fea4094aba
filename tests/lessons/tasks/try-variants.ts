/* Plays a whole lab in one cluster, and tries each task's variants on the way. */
import { openSession } from '../../../labs/host/open-session.ts';
import { solutionOf } from '../../../labs/lessons/kit/checklists/steps.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import type { Task } from '../../../labs/lessons/kit/tasks/index.ts';
import { explainOpenTask } from '../selected-lessons.ts';
import { TaskReader } from './task-reader.ts';
import { variantsOf } from './variants.ts';

const SETTLE_SECONDS = 400;

export interface Tally {
  readonly problems: string[];
  wrong: number;
  equivalent: number;
}

export async function tryVariants(lesson: Lesson): Promise<Tally> {
  const session = await openSession({ lesson });
  const tally: Tally = { problems: [], wrong: 0, equivalent: 0 };
  for (const { id, tasks } of lesson.declared!) {
    const reader = new TaskReader(session, id);
    reader.moveLeader();
    // The course's steps have to lead into each other, but a team's may rely on *Set up*.
    const isOwn = lesson.words.id.startsWith('team/');
    if (isOwn && lesson.needsSetup![id]!(reader.view)) reader.setUp();
    for (const [at, task] of tasks.entries()) {
      const report = (problem: string): void =>
        void tally.problems.push(`In the step '${id}', the task '${task.id}' ${problem}`);
      if (reader.done === at) tryTask(reader, task, at, tally, report);
      else if (task.waitSeconds === undefined) report('is ticked before the reader does it');
      reader.settle(at + 1, SETTLE_SECONDS);
      // A task that leads to another lab stays open in this one.
      if (reader.done > at || task.link) continue;
      tally.problems.push(explainOpenTask(session, id));
      return tally;
    }
  }
  return tally;
}

function tryTask(
  reader: TaskReader,
  task: Task,
  at: number,
  tally: Tally,
  report: (problem: string) => void,
): void {
  const { equivalent, otherWay, wrong, wrongChange } = variantsOf(task, reader.view);
  const progress = reader.view.progress!;
  /** Runs something that leaves the cluster as it is, and takes back any ticks. */
  const tryOut = (run: () => void): void => {
    const saved = new Map(progress);
    run();
    for (const [step, value] of saved) progress.set(step, value);
  };
  const expectOpen = (what: string): void => {
    tally.wrong++;
    if (reader.done > at) report(`ticks for ${what}`);
    else if (reader.advice === '') report(`says nothing about ${what}`);
  };
  for (const line of wrong) tryOut(() => (reader.type(line), expectOpen(line)));
  if (wrongChange) {
    tryOut(() => {
      reader.perform([wrongChange[0], 'sleep 2']);
      expectOpen(JSON.stringify(wrongChange[0]));
      reader.perform([wrongChange[1], 'sleep 30']);
    });
  }
  // The solution may wait, or change something, before its last line makes the observation.
  const solution = otherWay ?? solutionOf(task);
  const last =
    equivalent.length === 0 ? 0 : solution.findLastIndex((one) => !/^sleep \d+$/.test(String(one)));
  reader.perform(solution.slice(0, last));
  for (const line of reader.done === at ? equivalent : []) {
    tryOut(() => {
      tally.equivalent++;
      reader.type(line);
      if (reader.done > at) return;
      const fix = 'Readers may type this instead, so accept it, or check a fact that it shows.';
      report(`stays open for ${line} (${reader.advice}) ${fix}`);
    });
  }
  tally.equivalent += otherWay ? 1 : 0;
  reader.perform(solution.slice(last));
}
