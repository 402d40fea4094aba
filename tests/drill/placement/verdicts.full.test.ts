import { beforeAll, expect, test } from 'vitest';
import { findingsOf, idOf } from '../../../labs/designer/findings.ts';
import { formatReport } from '../../../labs/designer/report/index.ts';
import { formatJsonReport } from '../../../labs/designer/report/json.ts';
import type { Drill } from '../../../labs/designer/results.ts';
import { verdictsOf } from '../../../labs/designer/survival.ts';
import { runFailureInNode } from '../../../labs/drill/run-in-node.ts';
import { explainFailure, explainUnusedIds } from '../../../labs/drill/command/options.ts';
import { columnsOf } from '../../../src/designer/results/verdicts.ts';
import { read } from '../inputs.ts';
import { apart, deployment, designWith, explore, HOST, required } from './explore.ts';
import { object, spreading, statefulSet, workload, ZONE } from './explore.ts';

const revision = { matchLabelKeys: ['pod-template-hash'] };
const spreadOver = (name: string, ...rules: (string | object)[]): object =>
  deployment(name, 2, spreading(name, ...rules));
const shared = { labelSelector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } };
let drill: Drill;

beforeAll(() => {
  drill = explore(designWith(6, 3, 16), [
    deployment('plain', 2),
    deployment('single', 1),
    spreadOver('hosts', HOST),
    spreadOver('hosts-too', HOST),
    spreadOver('both', HOST, ZONE),
    spreadOver('strict', required(ZONE, revision)),
    spreadOver('any-revision', required(ZONE)),
    spreadOver('loose', HOST, required(ZONE, { ...revision, maxSkew: 2 })),
    deployment('apart', 3, apart('apart', HOST)),
    statefulSet('db-1', 3, spreading('db-1', required(ZONE))),
    statefulSet('db-2', 3, apart('db-2', HOST)),
    statefulSet('db-3', 3, spreading('db-3', HOST, required(ZONE, shared))),
    workload('DaemonSet', 'agent', {}, {}),
  ]);
});

test.for([
  ['plain', 'likely likely likely'],
  ['single', 'fails fails fails'],
  ['hosts', 'likely depends likely'],
  ['both', 'likely likely likely'],
  ['strict', 'guaranteed guaranteed likely'],
  ['any-revision', 'likely likely likely'],
  ['loose', 'likely depends likely'],
  // No zone has three workers.
  ['apart', 'guaranteed guaranteed guaranteed'],
  // Each is exposed to a different pair of workers.
  ['db-1', 'guaranteed guaranteed fails'],
  ['db-2', 'guaranteed likely fails'],
  ['db-3', 'depends depends fails'],
  ['agent', 'guaranteed guaranteed guaranteed'],
])('for a node, a zone and maintenance, %s is: %s', ([name, expected]) => {
  const found = drill.workloads!.names.find((one) => one.name === name)!;
  expect(Object.values(verdictsOf(drill, found)).join(' ')).toBe(expected);
});

test('--fail-on fails for a placement that wasn’t simulated, until it’s accepted', () => {
  const id = 'zone:Deployment/default/hosts';
  const all = findingsOf(drill).map((finding) => idOf(finding).toLowerCase());
  const others = all.filter((one) => one !== id.toLowerCase());
  const run = (failOn: 'host' | 'zone', accepted: string[]): string | undefined =>
    explainFailure({ ...drill, accepted }, { allowed: [], failOn });
  expect(run('zone', others)).toContain(
    'Deployment default/hosts goes down if a zone fails, in some placements\n' +
      `To accept a known finding, add its option:\n  --accept ${id}`,
  );
  expect(run('zone', all)).toBeUndefined();
  expect(run('host', others)).toBeUndefined();
});

test('accepting a finding doesn’t accept a worse one, and a stale id is reported', () => {
  const stale = { ...drill, accepted: ['zone:deployment/default/single'] };
  expect(explainFailure(stale, { allowed: [], failOn: 'host' })).toContain('default/single goes');
  expect(explainUnusedIds(stale)).toEqual([expect.stringContaining('matches no finding')]);
  expect(explainUnusedIds({ ...drill, accepted: ['host:deployment/default/single'] })).toEqual([]);
});

test('the reports give the verdicts, an example, and shared advice once', () => {
  const accepted = { ...drill, accepted: ['zone:deployment/default/hosts'] };
  const report = formatReport(accepted);
  expect(report).toMatch(/default\/hosts +\| Likely +\| Depends on placement/);
  expect(report).toMatch(/2 findings have the same fix.*\n {2}- .*\/hosts.*\n {2}- .*\/hosts/);
  expect(report).toMatch(
    /\(accepted\)\.\*\* With its replicas on worker-1 and worker-4, .* zone-a/,
  );
  const name = 'Deployment default/hosts';
  const having = (fields: object): unknown =>
    expect.arrayContaining([expect.objectContaining(fields)]);
  expect(JSON.parse(formatJsonReport(accepted))).toMatchObject({
    findings: having({ id: 'zone:Deployment/default/hosts', accepted: true }),
    failures: having({ id: 'zone/zone-b', atRisk: having({ workload: name, effect: 'down' }) }),
    workloads: having({ workload: name, survives: expect.objectContaining({ zone: 'depends' }) }),
  });
});

test('the page doesn’t call a workload unaffected if another placement would lose it', () => {
  const result = drill.results.find(({ failure }) => failure.id === 'zone/zone-b')!;
  expect(columnsOf(drill).at(-1)!.verdictsOf(result)).toMatchObject([{ text: '5 at risk' }]);
});

test('a full quota delays a replacement, until the lost pod no longer counts', async () => {
  const quota = object('v1', 'ResourceQuota', 'pods', { spec: { hard: { pods: '2' } } });
  const { failure } = drill.results.find((one) => one.failure.id === 'host/worker-1')!;
  const workloads = read([quota, deployment('web', 2)]);
  const result = await runFailureInNode({ design: designWith(2, 0), failure, workloads });
  expect(result.workloads[0]!.seconds).toBeGreaterThan(380);
});
