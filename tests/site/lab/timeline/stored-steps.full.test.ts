/* Rewinds of saved labs that don't say when their steps passed. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { readLink, readMark, writeLink } from '../../../../src/lab/session/records/lab-link.ts';
import type { LabRecord } from '../../../../src/lab/session/records/record-format.ts';
import { Relay } from '../../../../src/lab/session/relay.ts';
import { Rewinder } from '../../../../src/lab/timeline/rewinder.ts';
import { readJson, type Sample } from '../../../host/records/sample-files.ts';
import { sampleFiles } from '../../../host/records/sample-sets.ts';
import { ServerHost } from '../../../host/server-host.ts';
import { Storage } from './storage.ts';

beforeEach(() => vi.stubGlobal('localStorage', new Storage()));
afterEach(() => void vi.unstubAllGlobals());

/** Its reader passed four steps, and left out tasks that today's checks need. */
const HALFWAY = 'aca8c186/halfway-stacked';
const FOUR_STEPS = ['look', 'member', 'member-back', 'server'];

async function readSample(name: string): Promise<LabRecord> {
  const { lesson, link } = readJson<Sample>(sampleFiles.get(name)!);
  return (await readLink(lesson, readMark(link)!)) as LabRecord;
}

function openLab(lesson: string, record?: LabRecord) {
  const relay = new Relay(new ServerHost().host);
  const session = new LabSession(findLesson(lesson)!.words, { host: relay.host });
  const rewinder = new Rewinder(session, session.recordStore!, relay);
  onTestFinished(() => session.close());
  if (record) session.accept(record);
  else session.open();

  /** The passed steps, once the running lab has had time to report them. */
  const readPassed = async (): Promise<string[]> => {
    await vi.waitFor(() => expect(session.isReady.value).toBe(true), 60_000);
    const readyUs = session.clock.value.nowUs;
    await vi.waitFor(
      () => expect(session.clock.value.nowUs).toBeGreaterThan(readyUs + 1e6),
      60_000,
    );
    return session.steps.value.flatMap(({ id, state }) => (state === 'passed' ? id : []));
  };
  return { session, rewinder, readPassed };
}

it('keeps the steps that only earlier checks passed, through every kind of rewind', async () => {
  const { readPassed, rewinder, session } = openLab('stacked', await readSample(HALFWAY));
  expect(await readPassed()).toEqual(FOUR_STEPS);

  await rewinder.undo();
  expect(await readPassed(), 'after Undo').toEqual(FOUR_STEPS);
  expect(session.shownStep.value).toBe('machine');

  await rewinder.goTo(rewinder.actions.value.at(-1)!.atUs - 1);
  expect(await readPassed(), 'after a rewind to a moment').toEqual(FOUR_STEPS);

  await rewinder.take(rewinder.branches.all.value[0]!, 'it');
  expect(await readPassed(), 'in a previous run').toEqual(FOUR_STEPS);

  await rewinder.undo();
  session.close();
  expect(await openLab('stacked').readPassed(), 'after a reload').toEqual(FOUR_STEPS);
}, 240_000);

it('keeps them if Undo comes before the lab has opened', async () => {
  const { readPassed, rewinder } = openLab('stacked', await readSample(HALFWAY));
  await rewinder.undo();
  expect(await readPassed()).toEqual(FOUR_STEPS);
}, 120_000);

it('keeps them if a later release has saved them all at the record’s end', async () => {
  const { head, inputs } = await readSample(HALFWAY);
  const passedAt = head.passed.map((id) => [id, inputs.length] as const);
  const { readPassed, rewinder } = openLab('stacked', { head: { ...head, passedAt }, inputs });
  await readPassed();
  await rewinder.undo();
  expect(await readPassed()).toEqual(FOUR_STEPS);
}, 120_000);

it('reopens the later steps of a link whose tasks were all done', async () => {
  const { readPassed, rewinder } = openLab('quorum', await readSample('0cdde624/quorum'));
  expect(await readPassed()).toContain('one-down');
  await rewinder.goBefore(rewinder.actions.value.find(({ name }) => name.includes('stop etcd'))!);
  expect(await readPassed()).toEqual(['leader', 'write']);
}, 120_000);

it('puts the steps’ times in a new link', async () => {
  const { head, inputs } = await readSample(HALFWAY);
  const passedAt = head.passed.map((id, at) => [id, at + 1] as const);
  const link = await writeLink('/stacked/', 'stacked', { head: { ...head, passedAt }, inputs });
  expect(await readLink('stacked', readMark(link)!)).toMatchObject({ head: { passedAt } });
});
