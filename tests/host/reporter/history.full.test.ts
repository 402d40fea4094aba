import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import type { Recording } from '../../../labs/host/protocol/protocol.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { sampled } from '../../sampling.ts';
import { LabHarness } from '../lab-harness.ts';
import { ContainerProgram } from '../webcontainer/container-program.ts';
import { historyOf, lookBack } from './history-of.ts';

describe.each([
  ['playground/stacked-3-2', 'cp', 'kubectl create deployment shop --image=nginx --replicas=2'],
  ['playground/etcd-3', 'etcd', 'etcdctl put color blue'],
])('the history of %s', (lesson, prefix, command) => {
  const live = new LabHarness();
  const lagging: number[] = [];
  let recording: Recording;

  function pass(seconds: number): void {
    for (let tenth = 0; tenth < seconds * 10; tenth++) {
      live.pass(100);
      const { atUs, health } = live.all('scene').at(-1)!.scene;
      const latest = historyOf(live.replies).entries.at(-1)!;
      const isSame = JSON.stringify(latest.health) === JSON.stringify(health);
      if (!isSame && latest.atUs <= atUs) lagging.push(atUs);
    }
  }

  function power(kind: 'power-on' | 'power-off', number: number): void {
    live.send({ type: 'fault', fault: { kind, machine: `${prefix}-${number}` } });
  }

  function expectSameHistory(other: LabHarness): void {
    expect(historyOf(other.replies)).toEqual(historyOf(live.replies));
    for (let atUs = 0; atUs < recording.endUs; atUs += SECOND) {
      expect(lookBack(other, atUs)).toEqual(lookBack(live, atUs));
    }
  }

  beforeAll(async () => {
    await live.open({ lesson });
    live.send({ type: 'type', terminal: 'workstation', text: `${command}\r` });
    pass(8.3);
    power('power-off', 1);
    pass(20);
    power('power-off', 2);
    pass(15);
    power('power-on', 1);
    power('power-on', 2);
    pass(50);
    live.send({ type: 'speed', speed: 0 });
    live.pass(2_000);
    recording = live.recording();
  });

  it('has an entry only where something happened, and keeps up with the live scene', () => {
    const { entries } = historyOf(live.replies);
    expect(entries.map(({ health }) => health.api?.level).join()).toMatch(/^up.*down.*up$/);
    for (const [at, { atUs, events, health }] of entries.slice(1).entries()) {
      expect(atUs).toBeGreaterThan(entries[at]!.atUs);
      if (events.length === 0) expect(health).not.toEqual(entries[at]!.health);
    }
    expect(lagging).toEqual([]);
  });

  it('shows a fault from its exact time, and looking back changes nothing', () => {
    const { atUs } = recording.record[1]!;
    const count = live.replies.length;
    const isAllOn = (when: number) => lookBack(live, when).machines.every(({ isOn }) => isOn);
    expect([isAllOn(atUs - 1), isAllOn(atUs)]).toEqual([true, false]);
    live.pass(1_000);
    expect(live.replies.slice(count).map(({ type }) => type)).toEqual(['past', 'past']);
    expect(live.recording()).toEqual(recording);
  });

  it('leaves the trace unchanged, and samples the end of a command', async () => {
    const plain = await openSession({ lesson: findLesson(lesson)!, seed: recording.seed });
    await playRecord(plain, recording);
    expect(plain.cluster.kernel.trace.hash).toBe(recording.traceHash);
    const { atUs, scene } = plain.commands[0]!;
    expect(lookBack(live, atUs).machines).toEqual(scene.machines);
  });

  it('is the same after a reload', async () => {
    const other = new LabHarness();
    await other.open({ lesson, seed: recording.seed, replay: recording, speed: 0 });
    expectSameHistory(other);
  });

  it('is the same after an Undo and an unwatched fast-forward', async () => {
    const { endUs, record, seed } = recording;
    const other = new LabHarness();
    const first = { record: record.slice(0, 1), endUs: record[1]!.atUs, isOpenEnded: true };
    const rest = { record: record.slice(1), endUs: record.at(-1)!.atUs, isHidden: true };
    const opening = other.open({ lesson, seed, replay: first });
    other.send({ type: 'extend-replay', replay: rest, speed: 0 });
    await opening;
    other.send({ type: 'watch', isWatching: false });
    other.send({ type: 'skip', byUs: endUs - rest.endUs });
    other.pass(100);
    expectSameHistory(other);
  });

  const itInCiWithEtcd = prefix === 'etcd' ? it : sampled(it);
  itInCiWithEtcd('is the same in the WebContainer host', async () => {
    const there = new ContainerProgram();
    await there.wait(({ type }) => type === 'hello');
    there.send({ type: 'open', lesson, seed: recording.seed, speed: 0 });
    there.send({ type: 'replay', recording });
    await there.wait(({ type }) => type === 'record' || type === 'crash');
    expect(historyOf(there.replies)).toEqual(historyOf(live.replies));
  });
});

it('starts an incident’s history no later than its page', async () => {
  const lab = new LabHarness();
  await lab.open({ lesson: 'incident/no-new-pods/100000', speed: 0 });
  const { brief, scene } = lab.all('incident-brief')[0]!;
  expect(historyOf(lab.replies).startUs).toBeLessThanOrEqual(brief.pagedUs);
  expect(lookBack(lab, brief.pagedUs)).toEqual(scene);
});
