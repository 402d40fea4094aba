import { expect, test } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { TaskReader } from './task-reader.ts';

const LIST = 'kubectl get nodes';
const ANONYMOUS = 'curl -k https://lb:6443/api/v1/nodes';
const BAD_TOKEN = "curl -k -H 'Authorization: Bearer let-me-in' https://lb:6443/api/v1/nodes";

async function openFirstSteps(generation: number): Promise<[TaskReader, TaskReader]> {
  const lesson = findLesson('apiserver')!;
  const topology = { ...lesson.topology, generation };
  const session = await openSession({ lesson: { ...lesson, topology } });
  return [new TaskReader(session, 'stranger'), new TaskReader(session, 'wrong-proof')];
}

test.each([6, 7])(
  'a skipped step leaves the next its ticks on generation %d',
  async (generation) => {
    const [skipped, next] = await openFirstSteps(generation);
    next.type(BAD_TOKEN);
    expect([skipped.done, next.done]).toEqual([0, 1]);
    skipped.perform([LIST, ANONYMOUS]);
    expect([skipped.done, next.done]).toEqual([2, 1]);
  },
);

test.each([6, 7])('a reader in order gets no free tick on generation %d', async (generation) => {
  const [current, next] = await openFirstSteps(generation);
  // A wrong try at this step's second task happens to be the next step's first.
  current.perform([LIST, BAD_TOKEN]);
  expect([current.done, next.done]).toEqual([1, 1]);
  current.type(ANONYMOUS);
  expect([current.done, next.done]).toEqual([2, 0]);
});
