// Each change on offer takes effect in a running cluster, and so does restoring the original.
import { expect, test } from 'vitest';
import { EtcdMembers } from '../../labs/observers/health/etcd.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import { ruleCatalogue } from '../../labs/rules/catalogue.ts';
import type { RuleName } from '../../labs/rules/index.ts';
import { isolate } from '../observers/health/faults.ts';
import { DEPLOY_SHOP, openHealthLab } from '../observers/health/health-lab.ts';
import { sampled } from '../sampling.ts';
import { saveRule, type Lab } from './edits.ts';

interface Experiment {
  readonly name: RuleName;
  readonly prepare?: (lab: Lab) => void;
  /** How much damage there is. The original does none. */
  readonly measure: (lab: Lab) => number;
  /** The least that the change on offer does. */
  readonly damage: number;
  /** How long the cluster takes to recover once the original is back. */
  readonly recoverySeconds?: number;
}

const UNREADY =
  `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":` +
  `[{"name":"nginx","readinessProbe":{"tcpSocket":{"port":81}}}]}}}}'; sleep 5`;
const CONTROL_PLANE = ['cp-1', 'cp-2', 'cp-3'];

const countLines = (lab: Lab, line: string): number => lab.sh(line).length;
const stateOf = ({ cluster }: Lab) => observeCluster(cluster)();

/** How much a count grows while the lab runs. */
function growthOf(lab: Lab, seconds: number, count: () => number): number {
  const before = count();
  lab.run(seconds);
  return count() - before;
}

const experiments: readonly Experiment[] = [
  {
    name: 'backends',
    prepare(lab) {
      lab.act({ kind: 'power-off', machine: 'cp-3' });
      lab.run(30);
    },
    measure: (lab) => Number(lab.observe()().api?.obstacle?.kind === 'dead-backends'),
    damage: 1,
  },
  {
    name: 'stale',
    prepare: (lab) => lab.sh('kubectl create configmap team'),
    measure: (lab) =>
      countLines(
        lab,
        'kubectl get configmap team -o yaml > old.yaml; ' +
          'kubectl label --overwrite configmap team owner=ana > /dev/null; ' +
          'kubectl replace -f old.yaml; kubectl label configmap team owner- &> /dev/null',
      ),
    damage: 1,
  },
  {
    name: 'lease',
    measure(lab) {
      lab.run(5);
      const leaders = stateOf(lab).components.filter(
        ({ name, role }) => name === 'kube-controller-manager' && role === 'leader',
      );
      return leaders.length - 1;
    },
    damage: 2,
    recoverySeconds: 15,
  },
  {
    name: 'replicas',
    prepare: (lab) => lab.sh(`${DEPLOY_SHOP}; ${UNREADY}`),
    measure(lab) {
      lab.run(1);
      return countLines(lab, 'kubectl get pods -l app=shop --no-headers | grep -v Terminating') - 3;
    },
    damage: 5,
    recoverySeconds: 10,
  },
  {
    name: 'fit',
    prepare: (lab) =>
      lab.sh(
        'kubectl create deployment big --image=nginx --replicas=0; ' +
          'kubectl set resources deployment big --requests=cpu=64; ' +
          'kubectl scale deployment big --replicas=1; sleep 1',
      ),
    measure: (lab) => growthOf(lab, 2, () => countLines(lab, 'kubectl get pods | grep OutOfcpu')),
    damage: 5,
    recoverySeconds: 2,
  },
  {
    name: 'restart',
    prepare: (lab) => lab.sh('kubectl run crash --image=busybox -- false; sleep 45'),
    measure: (lab) =>
      growthOf(lab, 8, () =>
        Number(lab.sh('kubectl get pod crash -o jsonpath={..restartCount}')[0]),
      ),
    damage: 4,
    recoverySeconds: 50,
  },
  {
    name: 'endpoints',
    prepare: (lab) => lab.sh(`${DEPLOY_SHOP}; ${UNREADY}`),
    measure(lab) {
      lab.run(1);
      const shop = stateOf(lab).services.find(({ name }) => name === 'shop')!;
      expect(shop.expectedRules, 'nodes whose rules look outdated').toEqual({});
      return shop.rules['worker-1']!.length - 2;
    },
    damage: 1,
  },
  {
    name: 'lost',
    measure: (lab) =>
      growthOf(lab, 20, () => countLines(lab, 'kubectl get events | grep "now: NodeNotReady"')),
    damage: 3,
    recoverySeconds: 15,
  },
];

test.each(sampled(experiments, { ci: ['fit'], name: ({ name }) => name }))(
  'the change to $name does damage until the original is back',
  async ({ damage, measure, name, prepare, recoverySeconds = 0 }) => {
    const lab = await openHealthLab('stacked-3-2');
    prepare?.(lab);
    expect(measure(lab), 'before').toBe(0);

    saveRule(lab, name, ruleCatalogue[name].change.returns);
    expect(measure(lab), 'with the change').toBeGreaterThanOrEqual(damage);

    saveRule(lab, name);
    lab.run(recoverySeconds);
    expect(measure(lab), 'afterwards').toBe(0);
    expect(lab.cluster.kernel.panics).toEqual([]);
  },
);

test('a quorum of one elects two leaders, and a member never recovers from that', async () => {
  const lab = await openHealthLab('stacked-3-2');
  const partition = isolate(CONTROL_PLANE);
  const countLeadersInPartition = (): number => {
    lab.act(...partition.map(({ cause }) => cause));
    lab.run(10);
    const leaders = stateOf(lab).components.filter(
      ({ name, role }) => name === 'etcd' && role === 'leader',
    );
    lab.act(...partition.map(({ repair }) => repair!));
    lab.run(30);
    return leaders.length;
  };
  expect(countLeadersInPartition()).toBe(1);
  expect(lab.observe()().api?.level).toBe('up');

  saveRule(lab, 'quorum', ruleCatalogue.quorum.change.returns);
  expect(countLeadersInPartition()).toBe(2);

  saveRule(lab, 'quorum');
  lab.run(30);
  const members = new EtcdMembers(lab.cluster);
  const obstacles = members.all.map(({ process }) => members.check(process).obstacle?.kind);
  expect(obstacles).toContain('diverged');
  expect(lab.cluster.kernel.panics).toEqual([]);
});

sampled(test)(
  'a rule that always asks for more pods stops at the lab’s limit',
  async () => {
    const lab = await openHealthLab('stacked-3-2');
    saveRule(lab, 'replicas', '1e15');
    lab.run(300);
    const [count] = lab.sh('kubectl get pods -A --no-headers | wc -l');
    const refusal = lab.sh('kubectl get replicasets -A -o jsonpath={..message}').join();
    expect(refusal).toContain('lab limit');
    // The limit on the objects' total size may come before the one on their number.
    expect(Number(count)).toBeGreaterThan(2_500);
    expect(Number(count)).toBeLessThan(3_300);
    expect(lab.cluster.kernel.panics).toEqual([]);
  },
  300_000,
);
