/* Whose progress a shared lab's steps are. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readLink, writeLink } from '../../../../../src/lab/session/records/lab-link.ts';
import type { LabRecord } from '../../../../../src/lab/session/records/record-format.ts';
import { makeOwnLab } from '../../../../../src/lab/sharing/make-own-lab.ts';
import { openSharedLab } from '../../../../../src/lab/sharing/open-shared-lab.ts';
import { readProgress } from '../../../../../src/progress/passed-steps.ts';
import { readTicks } from '../../../../../src/progress/ticks.ts';
import { closeBrowser, LAB, settle, SOLUTIONS, STEPS, Tab, useNewBrowser } from './tab.ts';

let link: string;

beforeEach(async () => {
  await useNewBrowser();
  const sender = new Tab();
  await sender.run(SOLUTIONS[0]!, 'ls');
  link = (await writeLink('/', LAB, sender.session.recordStore!.record!)).split('#lab=')[1]!;
  sender.close();
  await useNewBrowser();
});
afterEach(closeBrowser);

async function accept(): Promise<Tab> {
  const record = (await readLink(LAB, link)) as LabRecord;
  const tab = new Tab({ link }, (session) => openSharedLab(session, record));
  expect(tab.session.shownStep.value).toBe(STEPS[1]);
  await settle(tab);
  return tab;
}

async function reload(tab: Tab): Promise<Tab> {
  tab.close();
  const next = new Tab({ link }, () => undefined);
  await next.session.invite(link);
  await settle(next);
  return next;
}

it('counts only the steps that the reader finishes, through a reload and an Undo', async () => {
  let tab = await accept();
  expect([tab.ticks, readProgress(LAB)]).toEqual([[STEPS[0]], []]);
  await tab.run('echo mine');
  tab = await reload(tab);
  await tab.undo();
  await tab.undo();
  expect([tab.ticks, readProgress(LAB)]).toEqual([[STEPS[0]], []]);
  await tab.run(SOLUTIONS[1]!);
  expect([tab.ticks, readProgress(LAB)]).toEqual([STEPS.slice(0, 2), [STEPS[1]]]);
});

it('counts a step of the sender’s that the reader undoes and does again', async () => {
  const tab = await accept();
  await tab.undo();
  await tab.undo();
  expect(tab.ticks).toEqual([]);
  await tab.run(SOLUTIONS[0]!);
  expect(readProgress(LAB)).toEqual([STEPS[0]]);
});

it('counts a step that the reader started before a reload, and that passes after it', async () => {
  const tab = await accept();
  await tab.run(`sleep 3; ${SOLUTIONS[1]}`);
  const next = await reload(tab);
  expect(readProgress(LAB)).toEqual([]);
  await vi.advanceTimersByTimeAsync(5_000);
  expect([next.ticks, readProgress(LAB)]).toEqual([STEPS.slice(0, 2), [STEPS[1]]]);
});

it('counts every step once the reader adopts the lab', async () => {
  const { session } = await accept();
  vi.stubGlobal('location', { hash: '', pathname: '/', search: '', assign: vi.fn() });
  makeOwnLab(session.recordStore!, session.words);
  expect(readTicks(LAB)).toEqual([STEPS[0]]);
});
