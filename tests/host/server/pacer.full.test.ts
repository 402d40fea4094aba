/* A lab's clock follows the wall clock, but doesn't catch up after a gap. */
import { beforeEach, describe, expect, it } from 'vitest';
import { sampled } from '../../sampling.ts';
import { LabHarness } from '../lab-harness.ts';

const MINUTE_MS = 60_000;

let harness: LabHarness;
beforeEach(async () => {
  harness = new LabHarness();
  await harness.open({ lesson: 'quorum' });
  harness.pass(1_000);
});

const clock = () => harness.all('clock').at(-1)!.clock;

/** The virtual milliseconds that pass during `act`. */
function during(act: () => void): number {
  const before = clock().nowUs;
  act();
  return (clock().nowUs - before) / 1_000;
}

describe('time in a lab', () => {
  it.each([1, 60])('doesn’t catch up after the computer sleeps, at ×%i', (speed) => {
    harness.send({ type: 'speed', speed });
    harness.pass(100);
    const passed = during(() => {
      harness.sleep(9 * MINUTE_MS);
      harness.pass(300);
    });
    expect(passed).toBeGreaterThan(200 * speed);
    expect(passed).toBeLessThan(1_000 * speed);
  });

  it('stays paused after the computer sleeps for an hour, until a key press', () => {
    expect(during(() => harness.sleep(60 * MINUTE_MS))).toBeLessThan(1);
    expect(during(() => harness.pass(MINUTE_MS))).toBeLessThan(1_000);
    expect(clock().isAsleep).toBe(true);
    harness.send({ type: 'type', terminal: 'workstation', text: '\r' });
    expect(during(() => harness.pass(1_000))).toBeGreaterThan(900);
    expect(clock().isAsleep).toBe(false);
  });

  sampled(it)('pauses after ten minutes without input, and not before', () => {
    harness.pass(9 * MINUTE_MS);
    expect(clock().isAsleep).toBe(false);
    harness.send({ type: 'resize', terminal: 'workstation', columns: 90, rows: 20 });
    harness.pass(9 * MINUTE_MS);
    expect(clock().isAsleep).toBe(false);
    harness.pass(2 * MINUTE_MS);
    expect(clock()).toMatchObject({ isAsleep: true, speed: 1 });
    expect(during(() => harness.pass(MINUTE_MS))).toBe(0);
    harness.send({ type: 'speed', speed: 10 });
    expect(during(() => harness.pass(1_000))).toBeGreaterThan(9_000);
  });
});

describe('an unattended lab', () => {
  const type = (text: string): void =>
    harness.send({ type: 'type', terminal: 'workstation', text });
  const setHidden = (isHidden: boolean): void => harness.send({ type: 'visibility', isHidden });

  it('stops after 15 simulated minutes at 60×, until the reader types', () => {
    harness.send({ type: 'speed', speed: 60 });
    expect(during(() => harness.pass(10 * MINUTE_MS)) / MINUTE_MS).toBeCloseTo(15, 0);
    expect(clock()).toMatchObject({ isAsleep: true, sleepCause: 'simulated-time' });
    setHidden(true);
    setHidden(false);
    expect(during(() => harness.pass(1_000))).toBe(0);
    type('\r');
    expect(during(() => harness.pass(1_000))).toBeGreaterThan(50_000);
  });

  it('stops while its tab is hidden, and resumes however late the reader returns', () => {
    setHidden(true);
    expect(during(() => harness.pass(60 * MINUTE_MS))).toBeLessThan(16_000);
    expect(clock().sleepCause).toBe('hidden');
    setHidden(false);
    expect(during(() => harness.pass(1_000))).toBeGreaterThan(900);
    expect(clock().isAsleep).toBe(false);
  });

  it.each([true, false])('finishes a long sleep while hidden (fast-forward: %s)', (isOn) => {
    harness.send({ type: 'fast-forward', isOn });
    harness.send({ type: 'speed', speed: 60 });
    type('sleep 1000; sleep 2; echo woke $((1 + 1))\r');
    setHidden(true);
    expect(during(() => harness.pass(MINUTE_MS))).toBeLessThan(1_100_000);
    expect(harness.output()).toContain('woke 2');
  });

  it('doesn’t count skipped time as idle time', () => {
    harness.send({ type: 'skip', byUs: 1_000_000_000 });
    expect(during(() => harness.pass(2_000))).toBeGreaterThan(1_000_000);
    expect(clock().isAsleep).toBe(false);
  });

  it('keeps running for outside clients', () => {
    harness.send({ type: 'watch-entrances' });
    setHidden(true);
    expect(during(() => harness.pass(30_000))).toBeGreaterThan(29_000);
  });
});

it('skips a solution’s wait without typing it, then returns to normal speed', async () => {
  harness = new LabHarness();
  await harness.open({ lesson: 'controllers' });
  harness.send({ type: 'solve', step: 'unnoticed' });
  harness.pass(30_000);
  expect(harness.output()).not.toMatch(/# sleep \d+\s/);
  expect(harness.recording().endUs).toBeGreaterThan(300_000_000);
  expect(harness.all('steps').at(-1)!.steps).toContainEqual(
    expect.objectContaining({ id: 'unnoticed', state: 'passed' }),
  );
  // The solution's last command has finished.
  expect(harness.recording().solving.step).toBeUndefined();
  expect(during(() => harness.pass(1_000))).toBeLessThan(1_100);
});

describe('an idle lab', () => {
  it('still shows its heartbeats', () => {
    harness.pass(2_000);
    const before = harness.all('scene').length;
    harness.pass(3_000);
    const heartbeats = harness
      .all('scene')
      .slice(before)
      .flatMap(({ traffic }) => traffic)
      .filter(({ kind }) => kind.includes('MsgHeartbeat'));
    expect(heartbeats.length).toBeGreaterThan(20);
  });
});
