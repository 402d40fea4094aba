import { describe, expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { Pacer } from '../../../labs/host/server/pacer.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { LabHarness } from '../lab-harness.ts';

const type = (text: string) => ({ type: 'type', terminal: 'workstation', text }) as const;

/** A running lab that has had a command and a fault. */
async function openUsedLab(lesson = 'quorum'): Promise<LabHarness> {
  const harness = new LabHarness();
  await harness.open({ lesson });
  harness.send(type('etcdctl put a 1\r'));
  harness.pass(1_234);
  harness.send({ type: 'fault', fault: { kind: 'stop', machine: 'etcd-2', unit: 'etcd' } });
  harness.pass(777);
  return harness;
}

/** Opens a paused second lab and replays the first one's record into it. */
async function follow(first: LabHarness, lesson = 'quorum'): Promise<LabHarness> {
  const second = new LabHarness();
  await second.open({ lesson, speed: 0 });
  second.send({ type: 'replay', recording: first.recording() });
  return second;
}

/** A session that is stopped between two kernel steps with the same timestamp. */
async function betweenTwoSteps(): Promise<Session> {
  const session = await openSession({ lesson: findLesson('quorum')! });
  const { kernel } = session.cluster;
  const endUs = session.nowUs + 5_000_000;
  do session.advance(endUs, 1);
  while (kernel.nextAtUs !== kernel.nowUs);
  return session;
}

describe('a lab that moves to another host', () => {
  it('has the same state there, and catches up with later inputs', async () => {
    const first = await openUsedLab();
    const second = await follow(first);
    const known = first.recording().record.length;
    // A paused lab must not take a single kernel step.
    second.pass(5_000);
    first.pass(61);
    first.send(type('etcdctl put b 2\r'));
    first.pass(3_210);
    first.send({ type: 'speed', speed: 0 });
    const rest = first.recording(known);
    expect(rest).toMatchObject({
      since: known,
      record: [{ input: { text: 'etcdctl put b 2\r' } }],
    });
    second.send({ type: 'replay', recording: rest });
    const there = second.all('record').at(-1)!;
    expect(there.traceHash).toBe(rest.traceHash);
    expect(there.endUs).toBe(rest.endUs);
    expect(second.output()).toBe(first.output());

    for (const harness of [first, second]) {
      harness.send({ type: 'speed', speed: 1 });
      harness.send(type('etcdctl get a\r'));
      harness.send({ type: 'skip', byUs: 2_000_000 });
      harness.pass(3_000);
      harness.send({ type: 'speed', speed: 0 });
    }
    expect(second.output().endsWith(first.output().slice(-200))).toBe(true);
  });

  it('finishes the steps of the current instant before applying an input', async () => {
    const session = await betweenTwoSteps();
    const { kernel } = session.cluster;
    const { steps } = kernel;
    session.input({ type: 'fault', fault: { kind: 'power-off', machine: 'etcd-1' } });
    expect(kernel.steps).toBeGreaterThan(steps);
    session.advance(session.nowUs + 5_000_000, Number.MAX_SAFE_INTEGER);
    const again = await openSession({ lesson: session.lesson });
    await playRecord(again, session.recording(0));
    expect(again.cluster.kernel.trace.hash).toBe(kernel.trace.hash);
  });

  it('doesn’t advance by even a microsecond while paused', async () => {
    const session = await betweenTwoSteps();
    const { kernel } = session.cluster;
    const ticks: (() => void)[] = [];
    const pacer = new Pacer(
      session,
      { now: () => 0, later: (run) => ticks.push(run) },
      0,
      () => {},
    );
    const { nowUs } = kernel;
    pacer.hurry();
    for (let tick = 0; tick < 5; tick++) ticks.shift()?.();
    expect(kernel.nowUs).toBe(nowUs);
    pacer.skip(1_000);
    ticks.shift()?.();
    expect(kernel.nowUs).toBe(nowUs + 1_000);
  });

  it('carries over passed steps, a running solution and a running time skip', async () => {
    const first = await openUsedLab();
    first.send({ type: 'solve', step: 'two-down' });
    first.send({ type: 'solve', step: 'back' });
    first.pass(5);
    first.send({ type: 'speed', speed: 0 });
    const recording = first.recording();
    expect(recording.solving.lines.length).toBeGreaterThan(0);
    const second = new LabHarness();
    await second.open({ lesson: 'quorum', speed: 0 });
    const withMore = { ...recording, passed: ['leader'], skipUs: 30_000_000 };
    second.send({ type: 'replay', recording: withMore });
    second.pass(3_000);
    const there = second.recording();
    const typed = there.record.slice(recording.record.length).map(({ input }) => input.type);
    expect(typed).toHaveLength(recording.solving.lines.length);
    expect(second.all('steps').at(-1)!.steps[0]!.state).toBe('passed');
    expect(there.solving.lines).toEqual([]);
    expect(there.endUs).toBe(recording.endUs + 30_000_000);
  });

  it('replays a command with megabytes of output identically', async () => {
    const first = await openUsedLab();
    first.send(type('yes\r'));
    first.pass(4_000);
    first.send(type('\u0003'));
    first.pass(100);
    expect(first.output().length).toBeGreaterThan(5_000_000);
    first.send({ type: 'speed', speed: 0 });
    const second = await follow(first);
    expect(second.all('record').at(-1)!.traceHash).toBe(first.recording().traceHash);
    expect(second.output()).toBe(first.output());
  });
});
