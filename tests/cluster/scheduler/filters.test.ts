import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../labs/cluster/api/index.ts';
import { createFilter, decide } from '../../../labs/cluster/scheduler/framework.ts';
import { formatFitError } from '../../../labs/cluster/scheduler/fit-error.ts';
import type { NodeInfo } from '../../../labs/cluster/scheduler/node-info.ts';
import {
  cpuPod,
  cycleOf,
  HOST,
  node,
  pod,
  requires,
  spreadPod,
  taint,
  WEB,
  webPods,
  webTerm,
  ZONE,
  type NodeOptions,
  type PodOptions,
} from './fixtures.ts';

const FITS = 'fits';

/**
 * Returns why the filters reject the first node, or `FITS`. A trailing `!` means that preemption
 * can't help.
 */
function verdict(incoming: Pod, nodes: NodeInfo[], nominated: Pod[] = []): string {
  const cycle = cycleOf(incoming, nodes, { nominated: new Map([['a', nominated]]) });
  const rejection = createFilter(cycle)(nodes[0]!);
  return rejection ? rejection.reasons.join(', ') + (rejection.isFinal ? '!' : '') : FITS;
}

type Row = [
  rule: string,
  incoming: Pod,
  first: NodeOptions,
  expected: string,
  second?: NodeOptions,
];

function table(rows: Row[]): void {
  it.each(rows)('gives the right verdict: %s', (...[, incoming, first, expected, second]) => {
    expect(verdict(incoming, [node('a', first), ...(second ? [node('b', second)] : [])])).toBe(
      expected,
    );
  });
}

describe('NodeResourcesFit', () => {
  const half = { pods: [cpuPod('1')] };
  const init = (cpu: string, restartPolicy?: string): object => ({
    restartPolicy,
    resources: { requests: { cpu } },
  });
  const gpu = { 'example.com/gpu': '1' };
  table([
    ['accepts an exact fit', cpuPod('1'), half, FITS],
    [
      'accepts an exact fit of the whole node',
      pod({ requests: { cpu: '2', memory: '4Gi' } }),
      {},
      FITS,
    ],
    ['rejects one millicore too many', cpuPod('1001m'), half, 'Insufficient cpu'],
    ['leaves a request for the whole node to preemption', cpuPod('2'), half, 'Insufficient cpu'],
    ['rules out preemption above allocatable', cpuPod('2001m'), {}, 'Insufficient cpu!'],
    [
      'names every shortage',
      pod({ requests: { cpu: '3', memory: '5Gi' } }),
      {},
      'Insufficient cpu, Insufficient memory!',
    ],
    ['accepts a zero request on an overcommitted node', cpuPod('0'), { pods: [cpuPod('3')] }, FITS],
    ['accepts the last pod slot', pod(), { ...half, allocatable: { pods: '2' } }, FITS],
    ['rejects one pod too many', pod(), { ...half, allocatable: { pods: '1' } }, 'Too many pods'],
    ['accepts an extended resource', pod({ requests: gpu }), { allocatable: gpu }, FITS],
    [
      'rejects a missing extended resource',
      pod({ requests: gpu }),
      {},
      'Insufficient example.com/gpu!',
    ],
    [
      'does not add init containers to the sum',
      cpuPod('1', { initContainers: [init('1')] }),
      half,
      FITS,
    ],
    [
      'counts the largest init container',
      cpuPod('1', { initContainers: [init('1500m')] }),
      half,
      'Insufficient cpu',
    ],
    [
      'adds sidecars to the sum',
      cpuPod('1', { initContainers: [init('1m', 'Always')] }),
      half,
      'Insufficient cpu',
    ],
  ]);
});

describe('TaintToleration and NodeUnschedulable', () => {
  const TAINTED = 'node(s) had untolerated taint(s)!';
  const tainted = { taints: [taint('NoSchedule')] };
  const tolerating = (toleration: object): Pod => pod({ tolerations: [toleration] });
  const cordon = { key: 'node.kubernetes.io/unschedulable', operator: 'Exists' };
  table([
    ['rejects NoSchedule', pod(), tainted, TAINTED],
    ['rejects NoExecute', pod(), { taints: [taint('NoExecute')] }, TAINTED],
    ['accepts PreferNoSchedule', pod(), { taints: [taint('PreferNoSchedule')] }, FITS],
    ['accepts an equal toleration', tolerating(taint('NoSchedule')), tainted, FITS],
    ['compares the value', tolerating({ key: 'team', value: 'b' }), tainted, TAINTED],
    ['compares the key', tolerating({ key: 'other', operator: 'Exists' }), tainted, TAINTED],
    ['compares the effect', tolerating(taint('NoExecute')), tainted, TAINTED],
    [
      'lets Exists without a key tolerate everything',
      tolerating({ operator: 'Exists' }),
      tainted,
      FITS,
    ],
    [
      'needs every taint tolerated',
      tolerating(taint('NoSchedule')),
      { taints: [taint('NoSchedule'), taint('NoExecute')] },
      TAINTED,
    ],
    [
      'reports a cordon before a taint',
      pod(),
      { ...tainted, unschedulable: true },
      'node(s) were unschedulable!',
    ],
    ['accepts a pod that tolerates the cordon', tolerating(cordon), { unschedulable: true }, FITS],
    ['reports a taint before a shortage', cpuPod('3'), tainted, TAINTED],
  ]);
});

describe('NodeAffinity', () => {
  const NO = "node(s) didn't match Pod's node affinity/selector!";
  const labelled = { labels: { cores: '8' } };
  const terms = (...nodeSelectorTerms: object[]): Pod =>
    pod({
      affinity: {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
      },
    });
  const cores = (operator: string, ...values: string[]): object => ({
    matchExpressions: [{ key: 'cores', operator, values }],
  });
  const named = (name: string, operator = 'In'): object => ({
    matchFields: [{ key: 'metadata.name', operator, values: [name] }],
  });
  table([
    ['accepts a matching nodeSelector', pod({ nodeSelector: { cores: '8' } }), labelled, FITS],
    [
      'needs every label of a nodeSelector',
      pod({ nodeSelector: { cores: '8', a: 'b' } }),
      labelled,
      NO,
    ],
    ['In matches any value', terms(cores('In', '4', '8')), labelled, FITS],
    ['NotIn rejects a listed value', terms(cores('NotIn', '8')), labelled, NO],
    ['NotIn accepts a missing label', terms(cores('NotIn', '8')), {}, FITS],
    ['Exists needs the label', terms(cores('Exists')), {}, NO],
    ['DoesNotExist rejects the label', terms(cores('DoesNotExist')), labelled, NO],
    ['Gt accepts a greater value', terms(cores('Gt', '7')), labelled, FITS],
    ['Gt is strict', terms(cores('Gt', '8')), labelled, NO],
    ['Lt is strict', terms(cores('Lt', '8')), labelled, NO],
    ['one matching term is enough', terms(cores('In', '4'), cores('In', '8')), labelled, FITS],
    ['an empty term matches nothing', terms({}), labelled, NO],
    ['accepts the node a DaemonSet pod names', terms(named('a')), {}, FITS],
    [
      'rules out other nodes before any filter',
      terms(named('b')),
      { unschedulable: true },
      "node(s) didn't satisfy plugin(s) [NodeAffinity]!",
    ],
    ['keeps all nodes if one term names none', terms(named('b'), cores('Exists')), labelled, FITS],
    ['keeps nodes that NotIn leaves', terms(named('b', 'NotIn')), {}, FITS],
  ]);
});

describe('NodePorts', () => {
  const TAKEN = "node(s) didn't have free ports for the requested pod ports";
  const using = (port: object): Pod =>
    pod({ containers: [{ ports: [{ containerPort: 80, protocol: 'TCP', ...port }] }] });
  const busy = { pods: [using({ hostPort: 80, hostIP: '10.0.0.1' })] };
  table([
    ['rejects the same port on all addresses', using({ hostPort: 80 }), busy, TAKEN],
    ['accepts another port', using({ hostPort: 81 }), busy, FITS],
    ['accepts another protocol', using({ hostPort: 80, protocol: 'UDP' }), busy, FITS],
    ['accepts another address', using({ hostPort: 80, hostIP: '10.0.0.2' }), busy, FITS],
    ['ignores container ports', using({}), busy, FITS],
  ]);
});

describe('PodTopologySpread', () => {
  const SKEW = "node(s) didn't match pod topology spread constraints";
  const has = (amount: number, options?: PodOptions): NodeOptions => ({
    pods: webPods(amount, options),
  });
  const tainted = { taints: [taint('NoSchedule')] };
  const zoned = { ...has(1), labels: { [ZONE]: 'x' } };
  const inZone = { nodeSelector: { [ZONE]: 'x' } };
  const both = [HOST, ZONE].map((key) =>
    webTerm(key, { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }),
  );
  table([
    ['accepts a skew equal to maxSkew', spreadPod(), has(1), FITS, has(1)],
    ['rejects a skew above maxSkew', spreadPod(), has(1), SKEW, {}],
    ['honours a larger maxSkew', spreadPod({ maxSkew: 2 }), has(1), FITS, {}],
    ['counts the pod itself only if it matches', spreadPod({}, { labels: {} }), has(1), FITS, {}],
    ['counts no pod without a selector', spreadPod({ labelSelector: undefined }), has(3), FITS, {}],
    ['counts no pod for an empty selector', spreadPod({ labelSelector: {} }), has(3), FITS, {}],
    ['skips other namespaces', spreadPod(), has(1, { metadata: { namespace: 'x' } }), FITS, {}],
    [
      'skips terminating pods',
      spreadPod(),
      has(1, { metadata: { deletionTimestamp: 'now' } }),
      FITS,
      {},
    ],
    [
      'narrows by matchLabelKeys',
      spreadPod({ matchLabelKeys: ['v'] }, { labels: { ...WEB, v: '2' } }),
      has(1),
      FITS,
      {},
    ],
    [
      'needs the topology key',
      spreadPod({ topologyKey: ZONE }),
      {},
      `${SKEW} (missing required label)!`,
    ],
    [
      'skips nodes that lack any key',
      pod({ labels: WEB, topologySpreadConstraints: both }),
      zoned,
      FITS,
      {},
    ],
    ['accepts exactly minDomains', spreadPod({ minDomains: 2 }), has(1), FITS, has(1)],
    ['treats missing domains as empty', spreadPod({ minDomains: 3 }), has(1), SKEW, has(1)],
    ['counts tainted nodes by default', spreadPod(), has(1), SKEW, tainted],
    [
      'skips them with nodeTaintsPolicy Honor',
      spreadPod({ nodeTaintsPolicy: 'Honor' }),
      has(1),
      FITS,
      tainted,
    ],
    ['skips unselected nodes by default', spreadPod({}, inZone), zoned, FITS, {}],
    [
      'counts them with nodeAffinityPolicy Ignore',
      spreadPod({ nodeAffinityPolicy: 'Ignore' }, inZone),
      zoned,
      SKEW,
      {},
    ],
    [
      'never rejects for ScheduleAnyway',
      spreadPod({ whenUnsatisfiable: 'ScheduleAnyway' }),
      has(3),
      FITS,
      {},
    ],
  ]);
});

describe('InterPodAffinity', () => {
  const FAR = "node(s) didn't match pod affinity rules!";
  const NEAR = "node(s) didn't match pod anti-affinity rules";
  const web = { pods: webPods(1) };
  const foreign = { pods: webPods(1, { metadata: { namespace: 'x' } }) };
  const zone = { labels: { [ZONE]: 'x' } };
  const near = requires('podAffinity', webTerm());
  const apart = requires('podAntiAffinity', webTerm());
  const dbTerm = webTerm(HOST, { labelSelector: { matchLabels: { db: 'yes' } } });
  table([
    ['accepts a node with a matching pod', pod(near), web, FITS],
    ['rejects a node without one', pod(near), {}, FAR, web],
    [
      'accepts another node of the zone',
      pod(requires('podAffinity', webTerm(ZONE))),
      zone,
      FITS,
      { ...zone, ...web },
    ],
    ['lets the first pod of a group start', pod({ ...near, labels: WEB }), {}, FITS],
    ['makes the second one follow', pod({ ...near, labels: WEB }), {}, FAR, web],
    [
      'needs the key even for the first',
      pod({ ...requires('podAffinity', webTerm(ZONE)), labels: WEB }),
      {},
      FAR,
    ],
    ['makes a pod wait for another app', pod(near), {}, FAR],
    [
      'needs one pod to match all terms',
      pod(requires('podAffinity', webTerm(), dbTerm)),
      { pods: [...webPods(1), pod({ labels: { db: 'yes' } })] },
      FAR,
    ],
    ['rejects a node for anti-affinity', pod(apart), web, NEAR],
    ['accepts the next node', pod(apart), {}, FITS, web],
    ['stays in its own namespace', pod(apart), foreign, FITS],
    [
      'looks in listed namespaces',
      pod(requires('podAntiAffinity', webTerm(HOST, { namespaces: ['x'] }))),
      foreign,
      NEAR,
    ],
    [
      'honours anti-affinity of existing pods',
      pod({ labels: WEB }),
      { pods: [pod(apart)] },
      "node(s) didn't satisfy existing pods anti-affinity rules",
    ],
    ['applies it only to the pods it selects', pod(), { pods: [pod(apart)] }, FITS],
  ]);
});

describe('a nominated pod', () => {
  it.each([
    ['reserves room against a lower priority', 9, 'Insufficient cpu'],
    ['reserves room against an equal priority', 10, 'Insufficient cpu'],
    ['gives way to a higher priority', 11, FITS],
  ])('%s', (_, priority, expected) => {
    expect(verdict(cpuPod('1', { priority }), [node('a')], [cpuPod('2', { priority: 10 })])).toBe(
      expected,
    );
  });

  it('does not compete with itself', () => {
    const own = cpuPod('2', requires('podAntiAffinity', webTerm()));
    const selfish = { ...own, metadata: { ...own.metadata, labels: WEB } };
    expect(verdict(selfish, [node('a')], [selfish])).toBe(FITS);
  });

  it("does not satisfy another pod's affinity", () => {
    expect(verdict(pod(requires('podAffinity', webTerm())), [node('a')], webPods(1))).toMatch(
      /affinity/,
    );
  });

  it('takes its node even if another scores higher, unless it no longer fits', () => {
    const nodes = [node('a', { pods: [cpuPod('1')] }), node('b')];
    expect(decide(cycleOf(cpuPod('1'), nodes), 'a').best).toEqual([nodes[0]]);
    expect(decide(cycleOf(cpuPod('2'), nodes), 'a').best).toEqual([nodes[1]]);
  });
});

it('FailedScheduling counts the nodes for each reason, sorted as text', () => {
  const nodes = [node('a'), node('b'), node('c', { unschedulable: true })];
  expect(formatFitError(3, decide(cycleOf(cpuPod('3'), nodes)).rejections)).toBe(
    '0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu.',
  );
});
