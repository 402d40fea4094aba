// A check fails if it couldn't reach what it asked, unless that's what it shows.
import { beforeAll, expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { StepChecks, type CheckFailure } from '../../labs/host/markdown/step-checks.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const settings = frontmatter(
  'cluster: { controlPlanes: 1, workers: 1 }',
  'setup:',
  '  - kubectl run web --image=nginx',
  '  - kubectl wait --for=condition=Ready pod/web',
);
let session: Session;

interface Checked {
  readonly failure: CheckFailure | undefined;
  /** What the reader is told. */
  readonly message: string | undefined;
}

beforeAll(async () => {
  session = await openSession({ lesson: compileLab(read(settings)) });
}, 120_000);

function wait(seconds: number): void {
  session.runTo(session.nowUs + seconds * SECOND);
}

/** `passed`, the program that got no answer, or else the exit code. */
function judge(line: string, info = 'sh check'): string {
  const { failure } = runCheck(line, info);
  if (failure === undefined) return 'passed';
  return failure.unanswered?.command.split(' ')[0] ?? `exit ${failure.outcome}`;
}

function runCheck(line: string, info = 'sh check'): Checked {
  const { steps } = read(settings, fence(info, line));
  const { id } = steps[0]!;
  const checks = new StepChecks(session.cluster, steps);
  while (checks.failure === undefined && checks.findProblem(id) !== undefined) wait(0.1);
  const checked = { failure: checks.failure, message: checks.findProblem(id) };
  checks.skipPassed([id]);
  return checked;
}

function expectVerdicts(verdicts: Record<string, string>): void {
  const lines = Object.keys(verdicts);
  expect(Object.fromEntries(lines.map((line) => [line, judge(line)]))).toEqual(verdicts);
}

const ETCDCTL = 'ssh cp-1 etcdctl --command-timeout=1s --dial-timeout=1s';
/** Each passes while everything is up, and names the client that gets no answer later. */
const ABSENCES = {
  '! kubectl get pods | grep -q x': 'kubectl',
  '! kubectl get pods 2>&1 | grep -q nothing': 'kubectl',
  '! kubectl get pod x': 'kubectl',
  '! kubectl get pod/x 2>/dev/null': 'kubectl',
  '! kubectl auth can-i delete pods --as=bob': 'kubectl',
  '! kubectl get pods --as=bob': 'kubectl',
  '! kubectl exec web -- test -f /x': 'kubectl',
  '! grep x <(kubectl get pods)': 'kubectl',
  'if kubectl get pod x; then exit 1; fi': 'kubectl',
  'test -z "$(kubectl get pod x 2>/dev/null)"': 'kubectl',
  'test "$(kubectl get pod x || echo gone)" = gone': 'kubectl',
  '[[ $(kubectl get jobs -o name 2>&1 | wc -w) != 99 ]]': 'kubectl',
  'kubectl get jobs -o name | wc -l | grep -x 0': 'kubectl',
  'kubectl get pods > pods; ! grep x pods': 'kubectl',
  "! sh -c 'timeout 3 kubectl get pods | grep x'": 'kubectl',
  [`! ${ETCDCTL} alarm list | grep NOSPACE`]: 'etcdctl',
  [`test -z "$(${ETCDCTL} get x)"`]: 'etcdctl',
  '! timeout 2 ssh cp-1 etcdctl user get bob': 'etcdctl',
  '! curl -sk https://cp-1:6443/version | grep nothing': 'curl',
  '! wget -qO- --no-check-certificate https://cp-1:6443/version | grep nothing': 'wget',
  '! ssh cp-1 crictl ps | grep nothing': 'crictl',
  '! ssh -o ConnectTimeout=1 worker-1 pgrep nothing': 'ssh',
  '! timeout 1 ssh worker-1 cat /etc/hosts | grep nothing': 'ssh',
};

test('a check for an absence passes while its clients get an answer', () => {
  expectVerdicts(Object.fromEntries(Object.keys(ABSENCES).map((line) => [line, 'passed'])));
  expectVerdicts({
    '! kubectl exec web -- curl -m 1 http://localhost:81': 'passed',
    '! kubectl exec web -- curl -m 1 http://localhost:81 | grep x': 'curl',
    '! kubectl get pods --as=bob | grep x': 'kubectl',
    '! kubectl wait --for=delete pod/web --timeout=1s': 'passed',
    'timeout 1 kubectl get pods -w | grep web': 'passed',
  });
});

test('a mistyped or denied command is neither an absence nor an outage', () => {
  const reasons = {
    '! kubectl get pdos | grep web': 'unknown-type',
    '! kubectl get pdo web': 'unknown-type',
    'test -z "$(kubectl get pdos)"': 'unknown-type',
    '! kubectl get pods -o wdie | grep web': 'unsent',
    '! kubectl get pods --as=bob | grep web': 'denied',
  };
  const found = Object.keys(reasons).map((line) => runCheck(line).failure?.unanswered?.reason);
  expect(found).toEqual(Object.values(reasons));
  expectVerdicts({
    '! kubectl get crd crontabs.example.com': 'passed',
    'kubectl get crontabs 2>&1 | grep "resource type"': 'passed',
  });
});

test('it fails once they don’t', () => {
  const faults = [
    'lab stop cp-1 kube-apiserver',
    'lab stop cp-1 etcd',
    // Through HAProxy, kubectl would retry until the check timed out.
    'lab stop lb haproxy',
    'sleep 40',
    'lab stop cp-1 containerd',
    'lab power-off worker-1',
  ];
  session.input({ type: 'type', terminal: 'workstation', text: `${faults.join('; ')}\r` });
  wait(50);
  expectVerdicts(ABSENCES);
  expect(runCheck('! kubectl get pods | grep web').message).toContain('kubectl gets no answer');
});

test('a check that shows the outage passes', () => {
  const lines = [
    '! kubectl get nodes',
    '! kubectl get --raw /readyz | grep ok',
    '! kubectl create configmap x',
    'kubectl get nodes 2>&1 | grep -E "refused|Unable|rror"',
    'kubectl version; test $? = 1',
    `! ${ETCDCTL} put a b`,
    `${ETCDCTL} endpoint health 2>&1 | grep unhealthy`,
    '! curl -sk https://cp-1:6443/version',
    'test "$(curl -sk -w "%{http_code}" https://cp-1:6443/)" = 000',
    'test "$(curl -sk https://cp-1:6443/ || echo down)" = down',
    'if nc -z cp-1 6443; then exit 1; fi',
    '! echo | nc cp-1 6443',
    '! ssh -o ConnectTimeout=1 worker-1 true',
    '! ping -c 1 -W 1 worker-1',
  ];
  expectVerdicts(Object.fromEntries(lines.map((line) => [line, 'passed'])));
  expect(judge('! kubectl get pods | grep web', 'sh check unreachable')).toBe('passed');
});
