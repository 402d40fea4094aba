import { describe, expect, test } from 'vitest';
import { SECOND, runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { DEFAULT_DESIGN, resize } from '../../labs/designer/design.ts';
import { failuresOf } from '../../labs/designer/failures.ts';
import { watchApi } from '../../labs/drill/api-impact.ts';
import { DrillCluster } from '../../labs/drill/drill-cluster.ts';
import { runFailureInNode } from '../../labs/drill/run-in-node.ts';
import { ApiClient } from '../../labs/host/probe/api-client.ts';
import { profile } from '../../labs/topology/profiles/kubernetes-profile.ts';
import { sampled } from '../sampling.ts';
import { recordingsOf } from '../fidelity/drills/recorded.ts';
import { layouts, sizesUpTo, survives } from './oracle.ts';

const cases = Object.entries(layouts).flatMap(([layout, place]) =>
  sizesUpTo(5).flatMap((size) => {
    const design = place(size);
    const name = `${design.etcd} ${design.controlPlanes}+${design.etcdMembers}, ${layout}`;
    // The failure of a host doesn't depend on the zones, so the last layout repeats none.
    const failures = failuresOf(design).filter(
      ({ kind }) => layout !== 'one zone' || kind === 'zone',
    );
    return failures.map((failure) => ({ name: `${name}: ${failure.id}`, design, failure }));
  }),
);

/** Each way to survive or not, with the reason that the reader is given. */
const reasons: Readonly<Record<string, RegExp>> = {
  'stacked 2+2, three zones with a VIP: host/control-plane': /only 1 of the 2 etcd members is left/,
  'stacked 3+3, three zones with a VIP: partition/zone-a':
    /keeps its quorum with 2 of 3.*lb-2 takes over/,
  'stacked 5+5, three zones with a VIP: maintenance/control-plane': /elects a new leader.* 3 of 5/,
  'stacked 3+3, two zones with a regional load balancer: partition/zone-a': /quorum is in zone-a/,
  'stacked 4+4, two zones with a regional load balancer: partition/zone-b':
    /neither side has more than 2/,
  'stacked 1+1, two zones with a regional load balancer: host/balancer':
    /only load balancer is gone/,
  'external 1+3, three zones with a VIP: zone/zone-a': /because the only API server is gone\.$/,
  'external 2+3, two zones with a regional load balancer: host/etcd': /silent member/,
};

describe('verdicts agree with quorum and reachability', () => {
  const chosen = sampled(cases, { ci: Object.keys(reasons), deep: 56, name: ({ name }) => name });

  test.for(chosen)('$name', async ({ design, failure, name }) => {
    const { reads, why, writes } = await runFailureInNode({ design, failure });
    const isUp = survives(design, failure);
    expect([name, reads.verdict !== 'down', writes.verdict !== 'down']).toEqual([name, isUp, isUp]);
    expect(Math.max(reads.seconds, writes.seconds)).toBeLessThan(45);
    expect(why).toMatch(
      reasons[name] ?? (isUp ? /quorum|virtual IP|steer|workers/ : /fail|can’t reach/),
    );
  });
});

// The recordings killed processes, so their peers got a reset at once. A host that loses power is
// silent, which takes longer to notice. So this kills the same processes, and measures as
// a drill does.
describe('interruptions agree with recordings of real clusters', () => {
  const nodeProcesses = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler'];

  test.for([
    ['stacked/node-1of3', 'stacked', nodeProcesses],
    ['external/node-1of3', 'external', nodeProcesses.filter((name) => name !== 'etcd')],
    ['external/etcd-leader', 'external', ['etcd']],
  ] as const)('%s', ([key, etcd, processes]) => {
    const lab = runPreloaded(
      DrillCluster.start(resize(DEFAULT_DESIGN, { etcd, workers: 0 }), undefined, profile),
    );
    const client = runPreloaded(ApiClient.prepare(lab.cluster));
    const { host: leader } = lab
      .readState()
      .components.find(({ name, role }) => name === 'etcd' && role === 'leader')!;
    const host = key.endsWith('leader') ? leader : 'cp-3';
    // Nothing restarted the recorded processes.
    if (host.startsWith('cp')) runPreloaded(lab.run(`lab freeze ${host} kubelet`));
    client.start();
    runPreloaded(lab.wait(2));
    const startUs = lab.nowUs;
    runPreloaded(lab.run(processes.map((name) => `lab kill ${host} ${name}`).join('; ')));
    const { reads, writes } = runPreloaded(watchApi(lab, client, startUs));
    const real = recordingsOf({ recordings: [key] }).flatMap(({ summaries }) =>
      ['lb.get', 'lb.list', 'lb.write'].map((name) => summaries.get(name)!.last_bad ?? 0),
    );
    expect([reads.verdict, writes.verdict]).toContain('interrupted');
    // One health check interval, since a failure can come at any point in it.
    expect(
      Math.abs(Math.max(reads.seconds, writes.seconds) - Math.max(...real)),
    ).toBeLessThanOrEqual(2);
    expect(lab.nowUs - startUs).toBeLessThan(60 * SECOND);
  });
});
