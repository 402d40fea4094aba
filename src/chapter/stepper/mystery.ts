/* For a step with `suspects`: one of them is stopped in secret, and the reader has to name it. */
import { effect, untracked } from '@preact/signals';
import type { StepText, Suspect } from '../../../labs/lessons/kit/definition/steps.ts';
import { holdAll } from '../../../labs/observers/account/facts.ts';
import { SETTLED } from '../../../labs/observers/account/recovery.ts';
import { hasActed } from '../../lab/session/has-acted.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { openSheet } from '../../ui/sheet.ts';
import { progressOf } from './step-progress.ts';

const INTERRUPTED =
  'Nothing is broken yet, because your command ran during the setup. Select Break something again.';

/** Cancels a fault that's waiting for the step's setup. */
let cancel: (() => void) | undefined;

/**
 * Stops one of the suspects. In a cluster that's broken or still recovering, the symptom could be
 * another component's, so the step is set up first.
 */
export function breakSomething(session: LabSession, step: StepText, onBroken: () => void): void {
  const setupOf = () => session.steps.value.find(({ id }) => id === step.id)?.setup;
  const scene = session.scene.value;
  const isSettled = !setupOf() && scene !== undefined && holdAll(scene, SETTLED);
  const inject = (): void => {
    stopSuspect(session, step);
    onBroken();
  };
  cancel?.();
  openSheet();
  if (isSettled || setupOf() === 'done') return inject();

  if (!setupOf()) session.solve(step.id, true);
  let hasRun = false;
  // A command that ran before the fault would show the symptom of a cluster that's recovering.
  const handleKeys = (_terminal: string, text: string): void => {
    if (!text.includes('\r')) return;
    cancel?.();
    session.statusMessage.value = INTERRUPTED;
  };
  session.onType.add(handleKeys);
  const stopWatching = effect(() => {
    const setup = setupOf();
    hasRun ||= setup === 'running';
    const isShown = session.shownStep.value === step.id;
    if (isShown && (setup === 'running' || (!setup && !hasRun))) return;
    cancel?.();
    if (isShown && setup === 'done') untracked(inject);
  });
  cancel = () => {
    stopWatching();
    session.onType.delete(handleKeys);
  };
}

function stopSuspect(session: LabSession, { suspects = [] }: StepText): void {
  const candidates = suspects.filter(({ canFail }) => canFail);
  const { machine, unit } = candidates[Math.floor(Math.random() * candidates.length)]!;
  session.fault({ kind: 'stop', machine, unit }, '', { name: 'Break something' });
  session.shownPart.value = 'terminal';
}

/**
 * Whether the reader has yet to name the stopped component. The diagram is hidden until they do,
 * because it would give the answer away.
 */
export function isUnsolved(session: LabSession, step: StepText): boolean {
  return !progressOf(session, step).isPassed && findStopped(session, step).length > 0;
}

export function isWaitingToBreak(session: LabSession, step: StepText): boolean {
  if (step.suspects === undefined || findStopped(session, step).length > 0) return false;
  const { isPassed, task } = progressOf(session, step);
  return !isPassed && task !== step.tasks?.at(-1);
}

/**
 * False until a saved lab is back. One of the suspects may be stopped in it, and the step's setup
 * would start that one again in plain sight.
 */
export function canBreak(session: LabSession): boolean {
  return isClusterKnown(session) || !hasActed(session);
}

export function findStopped(session: LabSession, { suspects = [] }: StepText): Suspect[] {
  return suspects.filter((suspect) => {
    if (!suspect.canFail) return false;
    if (!isClusterKnown(session) && wasLeftStopped(session, suspect)) return true;
    const host = session.scene.value?.machines.find(({ name }) => name === suspect.machine);
    return host?.pods.some(({ hasManifest, name }) => name === suspect.unit && !hasManifest);
  });
}

function isClusterKnown({ isLive, scene }: LabSession): boolean {
  return isLive.value && scene.value !== undefined;
}

/** Going by the record, which is there long before its replay has ended. */
function wasLeftStopped({ recordStore }: LabSession, { machine, unit }: Suspect): boolean {
  const faults = (recordStore?.inputs.value ?? []).flatMap(({ input }) =>
    input.type === 'fault' ? input.fault : [],
  );
  const last = faults.findLast(
    (fault) => 'unit' in fault && fault.unit === unit && fault.machine === machine,
  );
  return last?.kind === 'stop';
}
