import { expect, test } from 'vitest';
import { EPOCH_SECONDS, SECOND } from '../../../../labs/cluster/kernel/index.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { sampled } from '../../../sampling.ts';
import { shell } from '../../../observers/observed-lab.ts';
import { run } from '../../../topology/playground-lab.ts';
import { apiServers, apiServerViews, apply, openFloodLab, secondsOf } from './flood-lab.ts';

const seeds = sampled([...'abcdef'], { ci: 1, deep: 2 });

/** Each lease's holder, and how many seconds ago it was renewed. */
function readLeases(session: Session): { holders: string[]; oldestSeconds: number } {
  const fields = '{range .items[*]}{.spec.renewTime} {.spec.holderIdentity}{"\\n"}{end}';
  const rows = shell(session, `kubectl get leases -A -o jsonpath='${fields}'`)
    .map((line) => line.split(' '))
    .filter(([, holder]) => !holder!.startsWith('apiserver-'));
  const oldestMs = Math.min(...rows.map(([time]) => Date.parse(time!)));
  const oldestSeconds = EPOCH_SECONDS + session.cluster.kernel.wallUs / SECOND - oldestMs / 1_000;
  return { holders: rows.map(([, holder]) => holder!), oldestSeconds };
}

function expectOverload(session: Session): void {
  const original = apiServers(session);
  run(session, 27);
  const seconds = [1, 2, 3].map(() => secondsOf(session, 'kubectl get pods -A'));
  expect(Math.max(...seconds)).toBeGreaterThan(1);
  expect(original.map((server) => server?.state)).toEqual(['running', 'running', 'running']);

  const running = () => original.filter((server) => server!.state !== 'exited');
  const counts = new Set<number>();
  for (let second = 0; second < 300 && running().length > 0; second++) {
    run(session, 1);
    counts.add(running().length);
  }
  expect(running()).toHaveLength(0);
  expect(counts.has(2) || counts.has(1), 'they die one after another').toBe(true);
  const line = 'until kubectl describe pods -n kube-system -l component=kube-apiserver; do :; done';
  expect(shell(session, line).join('\n')).toMatch(/Reason: +OOMKilled/);
}

function expectContained(session: Session): void {
  run(session, 75);
  const [servers, before] = [apiServers(session), readLeases(session)];
  run(session, 60);
  expect(servers.map((server) => server?.state)).toEqual(['running', 'running', 'running']);
  const after = readLeases(session);
  expect(after.holders).toHaveLength(7);
  expect(after.holders).toEqual(before.holders);
  expect(after.oldestSeconds).toBeGreaterThan(0);
  expect(after.oldestSeconds).toBeLessThan(12);
  const levels = apiServerViews(session).flatMap(({ priorityLevels }) => priorityLevels!);
  expect(levels.some(({ name, rejected }) => name === 'node-agent' && rejected > 0)).toBe(true);
  expect(secondsOf(session, 'kubectl get pods -A')).toBeLessThan(0.5);
}

test.each(seeds)(
  'a list flood kills the API servers until it is contained (seed %s)',
  async (seed) => {
    const session = await openFloodLab(seed);
    expect(secondsOf(session, 'kubectl get pods -A')).toBeLessThan(0.3);
    apply(session, 'flood.yaml');
    expectOverload(session);
    apply(session, 'contain.yaml');
    expectContained(session);

    // With the field selector, the agent needs no containing.
    apply(session, 'fixed.yaml');
    shell(session, 'kubectl rollout status -n monitoring daemonset/node-agent');
    shell(session, 'kubectl delete -f ~/contain.yaml');
    run(session, 20);
    const loads = apiServerViews(session).map(({ load }) => load!.memoryBytes < 300e6);
    expect(loads).toEqual([true, true, true]);
    expect(session.cluster.kernel.panics).toEqual([]);
  },
  240_000,
);
