/* Tests a page that has `Step` and `Run` tags, as `test:lab` does for a team. */
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { StepResult } from '../../labs/host/protocol/protocol.ts';
import type { Session } from '../../labs/host/session.ts';
import { onTeamPage } from '../../labs/host/steps/team-page.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { checkActions } from '../../labs/topology/check-action.ts';
import { checkUnits } from '../../labs/topology/check-names.ts';
import { checkStepId } from '../../src/curriculum/check-step-id.ts';
import { followText } from './chapter-reader.ts';
import type { Chapter } from './chapter-text.ts';
import { attempt } from './your-turn.ts';

/** Steps that a page may leave to the diagram, because the host isn't known until the lab runs. */
const DIAGRAM_STEPS: Readonly<Record<string, readonly string[]>> = { leases: ['holder-off'] };

/**
 * Following the page must produce the output it describes. It must also pass every step except the
 * unguided task, which only its own solution may pass. On one of the course's labs, only the steps
 * that the page marks count.
 *
 * @returns one line for each fault, which names the page's file
 */
export async function findPageFaults(page: Chapter, pauseS: number): Promise<string[]> {
  const lesson = findLesson(page.lab)!;
  const mistakes = checkTags(page, lesson);
  if (mistakes.length > 0) return mistakes.map((mistake) => `${page.file}: ${mistake}`);

  const session = await openSession({ lesson: onTeamPage(lesson, page.markedSteps) });
  // A check that runs a command needs a moment, which even the fastest reader leaves it.
  const pauseMinS = lesson.expectations?.some((one) => 'run' in one) ? 2 : 0;
  // Undoing a failure opens its task again, which would hide the task that the page left out.
  const furthest = new Map<string, StepResult>();
  const faults = page.actions.flatMap((action) => {
    const found = followText(session, [action], Math.max(pauseS, pauseMinS));
    // A step stays passed, as it does for a reader, even if later commands undo its result.
    for (const result of session.checkSteps()) {
      const best = furthest.get(result.id)?.tasksDone ?? 0;
      if ((result.tasksDone ?? 0) >= best) furthest.set(result.id, result);
    }
    return found;
  });
  session.runTo(session.nowUs + pauseMinS * SECOND);
  const isOwn = page.lab.startsWith('team/') || lesson.tasksDone === undefined;
  const steps = session.lesson.words.steps.filter(
    ({ id }) => isOwn || page.markedSteps?.includes(id),
  );
  const task = steps.find(({ isUnguided }) => isUnguided);
  for (const result of session.checkSteps()) {
    const { id, state } = result;
    const isNeeded = steps.some((step) => step.id === id && step !== task);
    if (isNeeded && state !== 'passed' && !DIAGRAM_STEPS[page.lab]?.includes(id)) {
      faults.push(describeOpenStep(session, furthest.get(id) ?? result));
    }
  }
  if (faults.length === 0 && task) faults.push(...findTaskFaults(session, task));
  return faults.map((fault) => `${page.file}: ${fault}`);
}

function checkTags(page: Chapter, { topology }: Lesson): string[] {
  const { actions, markedSteps = [], pageLabs = [page.lab] } = page;
  const labs = pageLabs.flatMap((lab) => findLesson(lab)?.words ?? []);
  const faults = actions.flatMap((action) => ('fault' in action ? action.fault : []));
  const hosts = topology.machines.map(({ name }) => name);
  const mistake = checkActions(faults, hosts) ?? checkUnits(faults, [topology, actions]);
  return [
    ...markedSteps.flatMap((id) => checkStepId(id, labs) ?? []),
    ...(mistake === undefined ? [] : [`In a <Fault> tag, ${mistake}.`]),
  ];
}

function describeOpenStep(
  { lesson }: Session,
  { id, tasksDone = 0, why = '' }: StepResult,
): string {
  const missing = lesson.words.steps.find((step) => step.id === id)?.tasks?.[tasksDone];
  const sentences = [`Step '${id}' is not done by then.`];
  if (missing) sentences.push(`Its task ${tasksDone + 1} is missing: ${missing.text}`);
  if (missing?.command) sentences.push(`The course runs \`${missing.command}\`.`);
  if (why !== missing?.text) sentences.push(why);
  return sentences.join(' ').trim();
}

function findTaskFaults(session: Session, { id, solution }: StepText): string[] {
  if (attempt(session, id, []) === undefined) return [`The text gives away the task '${id}'.`];
  const why = attempt(session, id, solution);
  return why === undefined ? [] : [`After the text, the solution of '${id}' fails. ${why}`];
}
