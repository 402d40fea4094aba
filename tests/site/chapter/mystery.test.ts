import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import { words } from '../../../labs/lessons/essentials-control-plane/steps.ts';
import { breakSomething, canBreak, findStopped } from '../../../src/chapter/stepper/mystery.ts';
import type { LabSession } from '../../../src/lab/session/lab-session.ts';

vi.mock('../../../src/ui/sheet.ts', () => ({ openSheet: () => undefined }));

const step = words.steps.find(({ suspects }) => suspects)!;

/** A lab that's setting the step up when the reader selects Break something. */
function startBreaking() {
  const session = {
    steps: signal([{ id: step.id, setup: 'running' }]),
    scene: signal(undefined),
    shownStep: signal(step.id),
    shownPart: signal('picture'),
    statusMessage: signal(''),
    onType: new Set<(terminal: string, text: string) => void>(),
    fault: vi.fn<LabSession['fault']>(),
  };
  breakSomething(session as unknown as LabSession, step, () => undefined);
  return {
    session,
    type(text: string): void {
      for (const listener of session.onType) listener('workstation', text);
    },
    finishSetup(): void {
      session.steps.value = [{ id: step.id, setup: 'done' }];
    },
  };
}

test('the fault waits for the setup, also while the reader types', () => {
  const { finishSetup, session, type } = startBreaking();
  type('kubectl get');
  expect(session.fault).not.toHaveBeenCalled();
  finishSetup();
  expect(session.fault).toHaveBeenCalledOnce();
  expect(session.onType.size).toBe(0);
});

test('a command that runs during the setup cancels the fault, and the lab says so', () => {
  const { finishSetup, session, type } = startBreaking();
  type('kubectl scale deployment shop --replicas=4\r');
  finishSetup();
  expect(session.fault).not.toHaveBeenCalled();
  expect(session.statusMessage.value).toContain('Nothing is broken yet');
});

test('until a saved lab is back, its record says what’s stopped, and nothing can be broken', () => {
  const restore = (...kinds: string[]) => {
    const inputs = kinds.map((kind) => ({
      input: { type: 'fault', fault: { kind, machine: 'cp-1', unit: 'kube-scheduler' } },
    }));
    const lab = {
      isLive: signal(false),
      scene: signal(undefined),
      recordStore: { inputs: signal(inputs) },
    };
    const session = lab as unknown as LabSession;
    return [findStopped(session, step).map(({ unit }) => unit), canBreak(session)];
  };
  expect(restore('stop')).toEqual([['kube-scheduler'], false]);
  expect(restore('stop', 'start')).toEqual([[], false]);
  expect(restore()).toEqual([[], true]);
});
