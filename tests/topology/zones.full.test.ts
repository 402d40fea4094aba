import { expect, test } from 'vitest';
import { playRecord } from '../../labs/host/replay.ts';
import type { Session } from '../../labs/host/session.ts';
import { sampled } from '../sampling.ts';
import { open, run, serversUp } from './playground-lab.ts';

/* Every host in one availability zone loses power, then recovers. */
const outages = [
  { lab: 'stacked-2-zones', zone: 'zone-a', survives: false, left: ['cp-3'] },
  { lab: 'stacked-2-zones', zone: 'zone-b', survives: true, left: ['cp-1', 'cp-2'] },
  { lab: 'stacked-3-zones', zone: 'zone-a', survives: true, left: ['cp-2', 'cp-3'] },
  { lab: 'stacked-3-zones', zone: 'zone-b', survives: true, left: ['cp-1', 'cp-3'] },
  { lab: 'stacked-3-zones', zone: 'zone-c', survives: true, left: ['cp-1', 'cp-2'] },
];

test.each(sampled(outages, { ci: ({ zone }) => zone === 'zone-a' }))(
  '$lab survives the loss of $zone: $survives',
  async ({ lab, zone, survives, left }) => {
    const session = await open(lab);
    session.input({ type: 'fault', fault: { kind: 'zone-off', zone } });
    run(session, 20);
    expect(nodesOn(session)).toEqual(left);
    expect(hasLeader(session)).toBe(survives);
    expect(serversUp(session)).toEqual(survives ? left : []);

    session.input({ type: 'fault', fault: { kind: 'zone-on', zone } });
    run(session, 60);
    expect(hasLeader(session)).toBe(true);
    expect(serversUp(session)).toEqual(['cp-1', 'cp-2', 'cp-3']);
    expect(session.cluster.kernel.panics).toEqual([]);
  },
);

test('a zone outage is recorded as one input, and replays exactly', async () => {
  const session = await open('stacked-3-zones');
  session.input({ type: 'fault', fault: { kind: 'zone-off', zone: 'zone-b' } });
  run(session, 5);
  session.input({ type: 'fault', fault: { kind: 'zone-on', zone: 'zone-b' } });
  expect(session.record).toHaveLength(2);

  const again = await open('stacked-3-zones');
  await playRecord(again, session.recording(0));
  expect(again.cluster.kernel.trace.hash).toBe(session.cluster.kernel.trace.hash);
});

test('latency is higher between zones, but those links are not shown as slow', async () => {
  const session = await open('stacked-2-zones');
  const { cluster } = session;
  const { network } = cluster.kernel;
  const latencyUs = (from: string, to: string): number =>
    network.link(cluster.machine(from), cluster.machine(to)).latencyUs;
  expect(latencyUs('cp-1', 'cp-3')).toBe(500);
  expect(latencyUs('cp-3', 'cp-1')).toBe(500);
  expect(latencyUs('cp-1', 'cp-2')).toBe(200);
  expect(latencyUs('lb', 'cp-3')).toBe(200);
  const cable = { from: 'cp-1', to: 'cp-3' };
  session.input({ type: 'fault', fault: { kind: 'cut', ...cable } });
  session.input({ type: 'fault', fault: { kind: 'mend', ...cable } });
  expect(latencyUs('cp-1', 'cp-3')).toBe(500);
  expect(session.takeScene().links).toEqual([]);
});

/** The control-plane nodes that are powered on. */
function nodesOn(session: Session): string[] {
  const { machines } = session.takeScene();
  const planes = machines.filter(({ role, isOn }) => role === 'control-plane' && isOn);
  return planes.map(({ name }) => name);
}

function hasLeader(session: Session): boolean {
  const pods = session.takeScene().machines.flatMap((machine) => machine.pods);
  return pods.some(({ etcd }) => etcd?.role === 'leader');
}
