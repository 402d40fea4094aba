import { expect, test } from 'vitest';
import type { Fault, MachineSnapshot, Scene } from '../../labs/host/protocol/protocol.ts';
import { LabHarness } from './lab-harness.ts';

const machine = 'etcd-2';
const cable = { from: 'etcd-1', to: 'etcd-2' };

async function open(): Promise<LabHarness> {
  const harness = new LabHarness();
  await harness.open({ lesson: 'quorum' });
  harness.pass(1_000);
  return harness;
}

/** Injects the faults, and returns the scene shortly afterwards. */
async function after(...faults: readonly Fault[]): Promise<Scene> {
  const harness = await open();
  for (const fault of faults) harness.send({ type: 'fault', fault });
  harness.pass(200);
  return harness.all('scene').at(-1)!.scene;
}

function find({ machines }: Scene): MachineSnapshot {
  return machines.find(({ name }) => name === machine)!;
}

test('a slow or lossy link shows in one or both directions', async () => {
  const [there, back] = [cable, { from: cable.to, to: cable.from }];
  const slow: Fault = { kind: 'slow', ...cable, delayMs: 100 };
  const lossy: Fault = { kind: 'lossy', ...cable, percent: 10, isOneWay: true };
  expect((await after(slow)).links).toEqual([
    { ...there, state: 'slow' },
    { ...back, state: 'slow' },
  ]);
  expect((await after(slow, lossy)).links).toEqual([
    { ...there, state: 'slow' },
    { ...there, state: 'lossy' },
    { ...back, state: 'slow' },
  ]);
  expect((await after(slow, lossy, { kind: 'mend', ...cable })).links).toEqual([]);
});

test('a netem qdisc shows on all of the host’s outgoing links', async () => {
  const harness = await open();
  const text = 'ssh etcd-2 tc qdisc add dev eth0 root netem delay 50ms loss 1%\r';
  harness.send({ type: 'type', terminal: 'workstation', text });
  harness.pass(3_000);
  const { links, machines } = harness.all('scene').at(-1)!.scene;
  expect(links).toHaveLength(2 * (machines.length - 1));
  expect(new Set(links.map(({ from }) => from))).toEqual(new Set(['etcd-2']));
});

test('a disk can be slow, full or both, and can be repaired', async () => {
  const [slow, full]: Fault[] = [
    { kind: 'slow-disk', machine, syncMs: 200 },
    { kind: 'fill-disk', machine },
  ];
  expect(find(await after()).disk).toBeUndefined();
  expect(find(await after(slow!)).disk).toEqual({ isFull: false, syncMs: 200 });
  expect(find(await after(full!, slow!)).disk).toEqual({ isFull: true, syncMs: 200 });
  const repair: Fault = { kind: 'repair-disk', machine };
  expect(find(await after(full!, slow!, repair)).disk).toBeUndefined();
});

test('a rebooted host shuts down and comes back by itself', async () => {
  const harness = await open();
  harness.send({ type: 'fault', fault: { kind: 'reboot', machine } });
  harness.pass(1_000);
  expect(find(harness.all('scene').at(-1)!.scene).isOn).toBe(false);
  harness.pass(20_000);
  expect(find(harness.all('scene').at(-1)!.scene)).toMatchObject({
    isOn: true,
    units: [{ name: 'etcd', state: 'active' }],
  });
});

test('every kind of fault can be replayed', async () => {
  const faults: Fault[] = [
    { kind: 'slow', ...cable, delayMs: 100 },
    { kind: 'lossy', from: 'etcd-1', to: 'etcd-3', percent: 30 },
    { kind: 'slow-disk', machine, syncMs: 1_500 },
    { kind: 'fill-disk', machine: 'etcd-3' },
    { kind: 'kill', machine: 'etcd-1', unit: 'etcd', signal: 'SIGSTOP' },
    { kind: 'kill', machine: 'etcd-1', unit: 'etcd', signal: 'SIGCONT' },
    { kind: 'reboot', machine: 'etcd-1' },
    { kind: 'repair-disk', machine: 'etcd-3' },
    { kind: 'repair-disk', machine },
    { kind: 'remove-member', machine: 'etcd-3' },
    { kind: 'mend', ...cable },
  ];
  const first = await open();
  for (const fault of faults) {
    first.send({ type: 'fault', fault });
    first.send({ type: 'type', terminal: 'workstation', text: 'etcdctl put a b\r' });
    first.pass(2_345);
  }
  first.send({ type: 'speed', speed: 0 });
  const recording = first.recording();
  const second = new LabHarness();
  await second.open({ lesson: 'quorum', speed: 0 });
  second.send({ type: 'replay', recording });
  expect(second.all('record').at(-1)!.traceHash).toBe(recording.traceHash);
});
