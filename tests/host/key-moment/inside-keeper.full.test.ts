import { expect, test } from 'vitest';
import { LabHarness } from '../lab-harness.ts';

test('a key moment precedes the repair, isn’t retold, and survives a reload', async () => {
  const lab = new LabHarness();
  const keep = { type: 'keep-inside', step: 'picky' } as const;
  await lab.open({ lesson: 'scheduler' });
  lab.send(keep);
  lab.send({ type: 'solve', step: 'picky' });
  lab.pass(5_000);
  lab.send(keep);
  lab.pass(1_000);
  lab.send({ type: 'inside', query: { view: 'scheduler', hasServices: true } });
  const stories = [lab.all('kept-inside').at(-1)!.story!, lab.all('inside').at(-1)!.story];
  expect(stories.map(({ frames }) => frames.at(-1)!.isBad === true)).toEqual([true, false]);
  expect(stories[0]!.subject).toContain('picky');

  lab.send({ type: 'ask-record' });
  const { endUs, record, seed } = lab.all('record').at(-1)!;
  const reloaded = new LabHarness();
  await reloaded.open({ lesson: 'scheduler', seed, replay: { endUs, record } });
  reloaded.pass(500);
  const kept = reloaded.all('kept-inside').findLast(({ step }) => step === 'picky')!;
  expect(kept.story).toEqual(stories[0]);
  const result = reloaded
    .all('steps')
    .at(-1)!
    .steps.find(({ id }) => id === 'picky')!;
  expect(result.tasksDoneUs).toContain(kept.doneUs);
});
