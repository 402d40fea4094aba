// The manual's checks for an outage pass, behind a load balancer and with hosts that are off.
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { StepChecks, type CheckFailure } from '../../labs/host/markdown/step-checks.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const settings = frontmatter('cluster: { controlPlanes: 1, workers: 1 }');
const examples = readFileSync('docs/markdown-labs.md', 'utf8')
  .split('### Checks that get no answer')[1]!
  .split('```sh check\n')[1]!
  .split('```')[0]!
  .trim()
  .split('\n');
let session: Session;

beforeAll(async () => {
  session = await openSession({ lesson: compileLab(read(settings)) });
}, 120_000);

function cause(fault: string): void {
  session.input({ type: 'type', terminal: 'workstation', text: `${fault}\r` });
  session.runTo(session.nowUs + 40 * SECOND);
}

function judge(line: string): CheckFailure | undefined {
  const { steps } = read(settings, fence('sh check', line));
  const { id } = steps[0]!;
  const checks = new StepChecks(session.cluster, steps);
  while (checks.failure === undefined && checks.findProblem(id) !== undefined) {
    session.runTo(session.nowUs + SECOND / 10);
  }
  const { failure } = checks;
  checks.skipPassed([id]);
  return failure;
}

test('none passes while everything is up', () => {
  expect(examples.length).toBeGreaterThan(4);
  expect(examples.filter((line) => judge(line)?.outcome !== 1)).toEqual([]);
});

test('those for the API pass once its servers are stopped', () => {
  cause('lab stop cp-1 kube-apiserver');
  const lines = examples.filter((line) => /kubectl|curl/.test(line));
  expect(lines.flatMap((line) => judge(line) ?? [])).toEqual([]);
});

test('a check that times out knows which client was waiting', () => {
  expect(judge('! kubectl get nodes')).toMatchObject({
    outcome: 'timeout',
    waiting: 'kubectl get nodes',
  });
  expect(judge('kubectl get nodes --request-timeout=1s; sleep 20')?.waiting).toBeUndefined();
});

test('the one for etcd passes once etcd is stopped', () => {
  const line = "ssh cp-1 '! etcdctl --command-timeout=2s put a b'";
  expect(judge(line)?.outcome).toBe(1);
  cause('lab stop cp-1 etcd');
  expect(judge(line)).toBeUndefined();
});

test.each(['cp-1', 'lb'])('all pass once %s is powered off', (host) => {
  cause(`lab power-off ${host}`);
  expect(examples.flatMap((line) => judge(line) ?? [])).toEqual([]);
});
