import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { readLink, readMark } from '../../src/lab/lab-link.ts';
import type { Sample } from './make-samples.ts';
import { run } from './terminal.ts';

const FOLDER = 'tests/records/samples';

export const samples = readdirSync(FOLDER).flatMap((release) =>
  readdirSync(`${FOLDER}/${release}`).map((file) => `${release}/${file.replace('.json', '')}`),
);

/** One of each kind runs in `npm test`, the others in `npm run test:full`. */
export const quickSamples = [
  '49e033c/quorum',
  '49e033c/wish',
  '9da4934/service-ip',
  'd78f7ba/quorum',
  'fc912e0/quorum',
];

/** Opens a sample as the page would, and compares it with the lab it was saved from. */
export async function expectSampleOpens(name: string): Promise<void> {
  const sample = JSON.parse(readFileSync(`${FOLDER}/${name}.json`, 'utf8')) as Sample;
  const record = await readLink(sample.lesson, readMark(sample.link)!);
  if (typeof record === 'string') throw new Error(record);
  const { head, inputs } = record;
  const session = await openSession({ lesson: findLesson(sample.lesson)!, seed: head.seed! });
  const report = playRecord(session, { ...head, record: inputs, isOfOtherBuild: true });
  const answers = sample.answers.map(({ ask }) => ({ ask, answer: run(session, ask) }));
  const commands = sample.commands.map(({ line }, at) => ({
    line,
    code: session.commands[at]?.code,
  }));
  expect(commands).toEqual(sample.commands);
  expect(answers).toEqual(sample.answers);
  expect(report.divergence).toBeUndefined();
}
