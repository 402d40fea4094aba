/* What the page knows while a step's link or a saved lab opens, on a real lab without a browser. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { LabReply } from '../../../../labs/host/protocol/protocol.ts';
import { words } from '../../../../labs/lessons/quorum/steps.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { Storage } from '../timeline/storage.ts';
import { LabHarness } from '../../../host/lab-harness.ts';
import { ServerHost } from '../../../host/server-host.ts';

const step = words.steps.at(-1)!.id;

beforeEach(() => {
  vi.stubGlobal('localStorage', new Storage());
  // A slow device, so that no report is throttled.
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 100));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Opens the step's link, and returns what the bar and the card showed until the lab was ready. */
async function openLink() {
  const session = new LabSession(words, { host: new ServerHost().host, addressed: { step } });
  const shares: (number | undefined)[] = [];
  const cards = new Set<string | undefined>();
  session.open();
  session.replayed.subscribe((share) => void shares.push(share));
  session.shownStep.subscribe((id) => void cards.add(id));
  await vi.waitFor(() => expect(session.currentStep.value).toBe(step), 20_000);
  return { session, shares, cards };
}

function expectSteadyProgress(shares: readonly (number | undefined)[]): void {
  expect([shares[0], shares.at(-1)]).toEqual([0, undefined]);
  // Dividing virtual times leaves rounding errors that no bar can show.
  const percents = shares.slice(0, -1).map((share) => Math.round(share! * 100 + 0.001));
  expect(percents).toEqual(percents.toSorted((a, b) => a - b));
  expect(new Set(percents).size).toBeGreaterThan(words.steps.length);
  expect(percents.at(-1)).toBeGreaterThan(80);
}

it('a step’s link shows its own card and steady progress, and so does its reload', async () => {
  const link = await openLink();
  expect(link.session.preparation).toBe('step');
  expect([...link.cards]).toEqual([step]);
  expectSteadyProgress(link.shares);
  await vi.waitFor(() => expect(link.session.recordStore!.isKnown).toBe(true), 20_000);
  link.session.close();

  const reload = await openLink();
  await vi.waitFor(() => expect(reload.session.isReady.value).toBe(true), 20_000);
  expect(reload.session.preparation).toBe('replay');
  expectSteadyProgress(reload.shares);
  reload.session.close();
});

it('a replay that nobody watches reports its progress, but only its last scene', async () => {
  const harness = new LabHarness();
  const replay = { record: [], endUs: 120e6, isHidden: true };
  // Every reply takes a second.
  harness.onReply = () => harness.sleep(1_000);
  await harness.open({ lesson: 'quorum', replay });
  const start = harness.replies.findIndex(
    (one) => one.type === 'boot' && one.state === 'replaying',
  );
  const count = (type: LabReply['type']): number =>
    harness.replies.slice(start).filter((one) => one.type === type).length;
  expect(count('replaying')).toBeGreaterThan(2);
  expect(count('scene')).toBe(1);
});
