/* A lab's clock follows the wall clock, but doesn't catch up after a gap. */
import { beforeEach, describe, expect, it } from 'vitest';
import { LabDesk } from './lab-desk.ts';

const MINUTE_MS = 60_000;

let desk: LabDesk;
beforeEach(async () => {
  desk = new LabDesk();
  await desk.open({ lesson: 'quorum' });
  desk.pass(1_000);
});

const clock = () => desk.all('clock').at(-1)!.clock;

/** The virtual milliseconds that pass during `act`. */
function during(act: () => void): number {
  const before = clock().nowUs;
  act();
  return (clock().nowUs - before) / 1_000;
}

describe('time in a lab', () => {
  it.each([1, 60])('doesn’t catch up after the computer sleeps, at ×%i', (speed) => {
    desk.send({ type: 'speed', speed });
    desk.pass(100);
    const passed = during(() => {
      desk.sleep(9 * MINUTE_MS);
      desk.pass(300);
    });
    expect(passed).toBeGreaterThan(200 * speed);
    expect(passed).toBeLessThan(1_000 * speed);
  });

  it('stays paused after an hour’s sleep, and resumes on the next key', () => {
    expect(during(() => desk.sleep(60 * MINUTE_MS))).toBeLessThan(1);
    expect(during(() => desk.pass(MINUTE_MS))).toBeLessThan(1_000);
    expect(clock().isAsleep).toBe(true);
    desk.send({ type: 'type', terminal: 'workstation', text: '\r' });
    expect(during(() => desk.pass(1_000))).toBeGreaterThan(900);
    expect(clock().isAsleep).toBe(false);
  });

  it('pauses after ten minutes without input, and not before', () => {
    desk.pass(9 * MINUTE_MS);
    expect(clock().isAsleep).toBe(false);
    desk.send({ type: 'resize', terminal: 'workstation', columns: 90, rows: 20 });
    desk.pass(9 * MINUTE_MS);
    expect(clock().isAsleep).toBe(false);
    desk.pass(2 * MINUTE_MS);
    expect(clock()).toMatchObject({ isAsleep: true, speed: 1 });
    expect(during(() => desk.pass(MINUTE_MS))).toBe(0);
    desk.send({ type: 'speed', speed: 10 });
    expect(during(() => desk.pass(1_000))).toBeGreaterThan(9_000);
  });
});

describe('an unattended lab', () => {
  const type = (text: string): void => desk.send({ type: 'type', terminal: 'workstation', text });
  const setHidden = (isHidden: boolean): void => desk.send({ type: 'visibility', isHidden });

  it('stops after 15 simulated minutes at 60×, until the reader types', () => {
    desk.send({ type: 'speed', speed: 60 });
    expect(during(() => desk.pass(10 * MINUTE_MS)) / MINUTE_MS).toBeCloseTo(15, 0);
    expect(clock()).toMatchObject({ isAsleep: true, sleepCause: 'simulated-time' });
    setHidden(true);
    setHidden(false);
    expect(during(() => desk.pass(1_000))).toBe(0);
    type('\r');
    expect(during(() => desk.pass(1_000))).toBeGreaterThan(50_000);
  });

  it('stops while its tab is hidden, and resumes however late the reader returns', () => {
    setHidden(true);
    expect(during(() => desk.pass(60 * MINUTE_MS))).toBeLessThan(16_000);
    expect(clock().sleepCause).toBe('hidden');
    setHidden(false);
    expect(during(() => desk.pass(1_000))).toBeGreaterThan(900);
    expect(clock().isAsleep).toBe(false);
  });

  it.each([true, false])('finishes a long sleep while hidden (fast-forward: %s)', (isOn) => {
    desk.send({ type: 'fast-forward', isOn });
    desk.send({ type: 'speed', speed: 60 });
    type('sleep 1000; sleep 2; echo woke $((1 + 1))\r');
    setHidden(true);
    expect(during(() => desk.pass(MINUTE_MS))).toBeLessThan(1_100_000);
    expect(desk.output()).toContain('woke 2');
  });

  it('doesn’t count a skip as idle time', () => {
    desk.send({ type: 'skip', byUs: 1_000_000_000 });
    expect(during(() => desk.pass(2_000))).toBeGreaterThan(1_000_000);
    expect(clock().isAsleep).toBe(false);
  });

  it('keeps running for outside clients', () => {
    desk.send({ type: 'watch-entrances' });
    setHidden(true);
    expect(during(() => desk.pass(30_000))).toBeGreaterThan(29_000);
  });
});

it('fast-forwards a sleep in a solution, then returns to normal speed', async () => {
  desk = new LabDesk();
  await desk.open({ lesson: 'controllers' });
  desk.send({ type: 'solve', step: 'unnoticed' });
  desk.pass(30_000);
  expect(desk.output()).toContain('sleep 300');
  // The solution's last command has finished.
  expect(desk.recording().solving.step).toBeUndefined();
  expect(during(() => desk.pass(1_000))).toBeLessThan(1_100);
});

describe('an idle lab', () => {
  it('still shows its heartbeats', () => {
    desk.pass(2_000);
    const before = desk.all('scene').length;
    desk.pass(3_000);
    const heartbeats = desk
      .all('scene')
      .slice(before)
      .flatMap(({ traffic }) => traffic)
      .filter(({ kind }) => kind.includes('MsgHeartbeat'));
    expect(heartbeats.length).toBeGreaterThan(20);
  });
});
