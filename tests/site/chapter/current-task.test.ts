import { expect, test } from 'vitest';
import { words } from '../../../scripts/generate/new/steps.ts';
import { findAssignment } from '../../../src/document/step-card/current-task.ts';

const own = { ...words, id: 'team/ours' };
const step = words.steps[0]!;
const open = { id: step.id, state: 'current' } as const;

test('in a team’s own lab, the card has the open task and only its hints', () => {
  const first = findAssignment(own, step, { ...open, tasksDone: 0 });
  expect(first.text).toBe('Task 1 of 3: Stop the kubelet on `worker-1`.');
  expect(first.hints.at(-1)).toBe('Run `ssh worker-1 systemctl stop kubelet`.');
  expect(first.waitSeconds).toBeUndefined();

  const second = findAssignment(own, step, { ...open, tasksDone: 1, isWaiting: true });
  expect(second).toMatchObject({ hints: [step.tasks![1]!.hint], waitSeconds: 60 });
});

test('it offers a setup only in a team’s own lab, and has the whole step elsewhere', () => {
  const unready = { ...open, needsSetup: true } as const;
  expect(findAssignment(own, step, unready).needsSetup).toBe(true);
  const onCourseLab = findAssignment({ ...words, id: 'kubelet' }, step, unready);
  expect(onCourseLab).toMatchObject({ text: step.text, needsSetup: false });
});
