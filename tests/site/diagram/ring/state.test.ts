import { expect, test } from 'vitest';
import { detailsOf } from '../../../../src/lab/inspector/details/index.ts';
import {
  describeHost,
  isHighlighted,
  linkTarget,
  viewHost,
  viewLink,
  viewQuorum,
} from '../../../../src/diagram/ring/ring-state.ts';
import { openObservedLab } from '../../lab/inspector/observed-lab.ts';

async function openRing(members: number) {
  const lab = await openObservedLab(`playground/etcd-${members}`);
  const hosts = () => lab.scene().machines.map((machine) => viewHost(lab.scene(), machine));
  const host = (name: string) => hosts().find((one) => one.name === name)!;
  return {
    ...lab,
    host,
    leader: () => hosts().find(({ tone }) => tone === 'leader')!.name,
    link: (a: string, b: string) => viewLink(lab.scene(), host(a), host(b)),
    onHost: (name: string, label: string) => lab.perform({ type: 'host', host: name }, label),
    quorum(): string {
      const { title, detail } = viewQuorum(lab.scene(), hosts());
      return `${title} (${detail})`;
    },
  };
}

test('the ring follows a cluster through an election and the loss of quorum', async () => {
  const ring = await openRing(3);
  expect(ring.quorum()).toBe('Has quorum (3 of 3 up, needs 2)');
  const first = ring.leader();
  ring.onHost(first, 'Power off');
  expect(ring.quorum()).toBe('Electing a leader (2 of 3 up, needs 2)');
  ring.wait(5);
  expect(ring.quorum()).toBe('Has quorum (2 of 3 up, needs 2)');
  expect(describeHost(ring.host(first))).toBe(`${first} powered off`);
  const second = ring.leader();
  expect(describeHost(ring.host(second))).toMatch(/ leader, term \d+$/);

  ring.onHost(second, 'Freeze etcd');
  ring.wait(5);
  expect(ring.host(second)).toEqual({ name: second, tone: 'fault', status: 'frozen' });
  expect(ring.quorum()).toBe('No quorum (1 of 3 up, needs 2)');
});

test('a partition, a removed member and a slow disk are shown', async () => {
  const ring = await openRing(3);
  ring.perform(linkTarget('etcd-1', 'etcd-2'), 'Block etcd-2 → etcd-1 only');
  expect(ring.link('etcd-1', 'etcd-2')).toMatchObject({ state: 'cut', blockedFrom: 'etcd-2' });
  ring.perform(linkTarget('etcd-1', 'etcd-2'), 'Partition');
  ring.perform(linkTarget('etcd-1', 'etcd-3'), 'Partition');
  expect(ring.link('etcd-1', 'etcd-2')).toEqual({ state: 'cut', status: 'partitioned' });
  ring.wait(10);
  expect(ring.quorum()).toBe('Has quorum (2 of 3 connected, needs 2)');

  for (const peer of ['etcd-2', 'etcd-3']) ring.onHost('etcd-1', `Reconnect to ${peer}`);
  ring.wait(10);
  ring.onHost('etcd-3', 'Remove member');
  ring.wait(10);
  expect(ring.quorum()).toBe('Has quorum (2 of 2 up, needs 2)');
  ring.onHost('etcd-2', 'Slow down disk');
  expect(ring.host('etcd-2').problem).toBe('disk slow');
});

test('the inspector offers every fault for members, the workstation and links', async () => {
  const ring = await openRing(2);
  const labelsOf = (target: Parameters<typeof detailsOf>[1]): string[] =>
    detailsOf(ring.scene(), target)!.actions.map(({ label }) => label);
  const member = { type: 'host', host: 'etcd-1' } as const;
  const common = ['Power off', 'Reboot', 'Fill disk', 'Slow down disk', 'Partition from etcd-2'];
  const process = ['Stop etcd', 'Kill etcd', 'Freeze etcd', 'Remove member'];
  expect(labelsOf(member)).toEqual(expect.arrayContaining([...common, ...process]));
  expect(labelsOf({ type: 'host', host: 'workstation' })).toEqual(expect.arrayContaining(common));
  for (const from of ['workstation', 'etcd-1']) {
    expect(labelsOf(linkTarget(from, 'etcd-2'))).toEqual([
      'Partition',
      'Add 100 ms delay',
      'Drop 30% of packets',
      `Block ${from} → etcd-2 only`,
      `Block etcd-2 → ${from} only`,
    ]);
  }
  for (const [fault, repair] of [
    ['Freeze etcd', 'Unfreeze etcd'],
    ['Stop etcd', 'Start etcd'],
    ['Fill disk', 'Repair disk'],
    ['Power off', 'Power on'],
  ] as const) {
    expect(labelsOf(member)).not.toContain(repair);
    ring.perform(member, fault);
    ring.wait(10);
    ring.perform(member, repair);
    ring.wait(5);
  }
  ring.perform(linkTarget('etcd-1', 'etcd-2'), 'Drop 30% of packets');
  expect(ring.link('etcd-1', 'etcd-2').state).toBe('lossy');
  ring.perform(linkTarget('etcd-1', 'etcd-2'), 'Restore network');
  expect(ring.scene().links).toEqual([]);
});

test('a step highlights a host, its member, or every member', () => {
  for (const name of ['etcd-2', 'etcd-2/etcd', 'etcd'])
    expect(isHighlighted([name], 'etcd-2')).toBe(true);
  expect(isHighlighted(['etcd-1'], 'etcd-2')).toBe(false);
  expect(isHighlighted(['etcd'], 'workstation')).toBe(false);
});
