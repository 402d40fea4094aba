import { beforeAll, expect, test } from 'vitest';
import { recentLogs } from '../../../../labs/host/server/recent-logs.ts';
import { detailsOf } from '../../../../src/lab/inspector/details/index.ts';
import { targetId, type Target } from '../../../../src/diagram/target.ts';
import { openObservedLab, type ObservedLab } from './observed-lab.ts';
import { say } from '../narration/say.ts';

const shop = { namespace: 'default', name: 'shop' };
const deployment: Target = { type: 'workload', kind: 'Deployment', ...shop };
const worker: Target = { type: 'host', host: 'worker-1' };
let lab: ObservedLab;

beforeAll(async () => {
  lab = await openObservedLab('playground/stacked-3-zones');
  lab.run('kubectl create deployment shop --image=nginx --replicas=2');
  lab.run('kubectl expose deployment shop --port=80');
  lab.run(`kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
  lab.wait(10);
  lab.run('ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10');
});

/** Follows every link from `roots`, runs every command on the way, and returns the targets. */
function crawl({ scene, run, session }: ObservedLab, roots: readonly Target[]): Target[] {
  const targets = new Map(roots.map((target) => [targetId(target), target]));
  const commands = new Set<string>();
  for (const [id, target] of targets) {
    const details = detailsOf(scene(), target);
    expect(details, id).toBeDefined();
    const { facts, logs, events } = details!;
    for (const { target: link } of facts.flatMap(({ values }) => values))
      if (link) targets.set(targetId(link), link);
    for (const part of [details, logs, events]) if (part) commands.add(part.command);
    if (logs) expect.soft(recentLogs(session.cluster, logs.source).lines, id).not.toEqual([]);
  }
  for (const command of commands) {
    expect
      .soft(() => {
        if (
          /No resources found|not (simulated|modelled)/.test(run(command)) &&
          !/log|journal/.test(command)
        )
          throw new Error('no useful output');
      }, command)
      .not.toThrow();
  }
  return [...targets.values()];
}

function factsOf(target: Target): Record<string, string> {
  const { facts } = detailsOf(lab.scene(), target)!;
  return Object.fromEntries(
    facts.map(({ label, values }) => [label, values.map(({ text }) => text).join()]),
  );
}

test('every link in the inspector resolves, and every command in it succeeds', () => {
  const found = crawl(lab, [
    { type: 'service', ...shop },
    { type: 'pods' },
    { type: 'requests', host: 'worker-1' },
  ]);
  expect(new Set(found.map(({ type }) => type)).size).toBe(11);
  expect(found.filter(({ type }) => type === 'component')).toHaveLength(
    lab.scene().cluster!.components.length,
  );
});

test('a pending pod shows each rejection and its events', () => {
  const pod: Target = { type: 'pod', namespace: 'default', name: 'picky' };
  expect(factsOf(pod)['cp-1']).toMatch(/taint/i);
  expect(factsOf(pod)['worker-1']).toMatch(/selector|affinity/i);
  const { source } = detailsOf(lab.scene(), pod)!.events!;
  expect(recentLogs(lab.session.cluster, source).lines[0]).toContain('Warning FailedScheduling');
  lab.perform(pod, 'Delete pod');
  expect(lab.wait(1)).toContain('Pod picky was deleted.');
  expect(detailsOf(lab.scene(), pod)).toBeUndefined();
});

test.each([
  ['containerd', 'Stop containerd', 'Start containerd', 'containerd on worker-1 stopped.'],
  ['kube-proxy', 'Freeze kube-proxy', 'Unfreeze kube-proxy', 'kube-proxy on worker-1 is frozen'],
  ['kubelet', 'Block port 10250', 'Unblock port 10250', 'now blocks port 10250'],
] as const)(
  'on %s, the action "%s" is narrated, and "%s" undoes it',
  (name, fault, repair, line) => {
    const target: Target = { type: 'component', host: 'worker-1', name };
    lab.perform(target, fault);
    expect(lab.wait(2)[0]).toContain(line);
    lab.perform(target, repair);
    lab.wait(5);
    expect(detailsOf(lab.scene(), target)!.actions.map(({ label }) => label)).toContain(fault);
  },
);

test('stopping etcd is narrated before the load balancer reacts', () => {
  const etcd: Target = { type: 'component', host: 'cp-3', name: 'etcd' };
  lab.perform(etcd, 'Stop etcd');
  const lines = lab.wait(30);
  expect(lines[0]).toMatch(/etcd (manifest )?on cp-3/);
  expect(lines).toContain(
    'The load balancer marked cp-3 down: its API server can’t reach a working etcd member.',
  );
  lab.perform(etcd, 'Start etcd');
  expect(lab.wait(60)).toContain('The load balancer marked cp-3 up.');
});

test('a dead worker looks healthy in the API until its pods are evicted', () => {
  lab.perform(worker, 'Power off');
  expect(lab.wait(1)).toEqual(['worker-1 powered off.']);
  expect(say(lab.scene())).toContain('Pod web-1 has no controller, so nothing will replace it.');
  const unreplaced = lab
    .scene()
    .cluster!.pods.filter(({ name, namespace }) =>
      detailsOf(lab.scene(), { type: 'pod', name, namespace })!.summary.includes('no controller'),
    );
  expect(unreplaced.map(({ name }) => name)).toEqual(['web-1']);
  expect(factsOf(worker)['In the API']).toContain('still Ready');
  expect(factsOf(deployment)['On the nodes']).toBe('1 listed as ready but not running');
  const lines = lab.wait(380);
  expect(lines).toContain('Pod web-1 was evicted from worker-1, with no controller to replace it.');
  expect(lines.join('\n')).toMatch(
    /worker-1 is NotReady.*evicted in about 5 minutes.*evicted from worker-1.*shop has 2 of 2/s,
  );
  lab.perform(worker, 'Power on');
  expect(lab.wait(30)).toContain('Node worker-1 is Ready.');
});

test.each<[string, Target, string]>([
  ['Scale to 3', deployment, 'scaled from 2 to 3'],
  ['Rolling restart', deployment, 'is rolling out'],
  ['Cordon', worker, 'was cordoned'],
  ['Drain', worker, 'deleted'],
  ['Uncordon', worker, 'was uncordoned'],
  ['Scale shop to 0', { type: 'service', ...shop }, 'no ready endpoints'],
  ['Delete Service', { type: 'service', ...shop }, 'Service shop is gone'],
  ['Delete Deployment', deployment, 'Deployment shop is gone'],
])('the inspector’s action "%s" takes effect', (label, target, line) => {
  lab.perform(target, label);
  expect(lab.wait(10).join('\n')).toContain(line);
});

test('an etcd-only lab can be inspected and is narrated', async () => {
  const ring = await openObservedLab('quorum');
  const link = crawl(ring, [{ type: 'host', host: 'etcd-1' }]).find(
    ({ type }) => type === 'connection',
  )!;
  ring.perform(link, 'Block etcd-1 → etcd-2 only');
  expect(ring.wait(1)[0]).toBe('Packets from etcd-1 to etcd-2 are being dropped.');
  ring.perform(link, 'Restore network');
  expect(ring.wait(5)[0]).toBe('The network between etcd-1 and etcd-2 is restored.');
  const leader = ring
    .scene()
    .machines.find(({ units }) => units.some(({ etcd }) => etcd?.role === 'leader'))!;
  ring.perform({ type: 'host', host: leader.name }, 'Power off');
  expect(ring.wait(5).at(-1)).toMatch(/was elected etcd leader for term \d/);
  expect(ring.labels.at(-1)).toBe('new etcd leader');
  expect(say(ring.scene())).toContain(`Writes still work without ${leader.name}. etcd has 2 of 3`);
});
