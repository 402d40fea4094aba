/*
 * Admission webhooks in a whole cluster. tests/fidelity/webhooks/ compares matching and messages
 * with a real API server. The tests here share one cluster and run in order.
 */
import { beforeAll, expect, test, vi } from 'vitest';
import { StageLog } from '../../../labs/cluster/api/stages.ts';
import type { ApiServerView } from '../../../labs/cluster/apiserver/apiserver.ts';
import type { Session } from '../../../labs/host/session.ts';
import { observeCluster } from '../../../labs/observers/state/index.ts';
import { shell } from '../../observers/observed-lab.ts';
import { run } from '../../topology/playground-lab.ts';
import { openWebhookLab } from './webhook-lab.ts';

const TRY = 'kubectl run try --image=nginx --dry-run=server';
const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const ROLLED_OUT = 'kubectl -n policy rollout status deployment policy-webhook; sleep 2';
const FAILED =
  'Error from server (InternalError): Internal error occurred: failed calling webhook ' +
  '"labels.example.com": failed to call webhook: ' +
  'Post "https://policy-webhook.policy.svc:443/validate?timeout=10s": ';

let session: Session;

const sh = (line: string): string => shell(session, `cd /root; { ${line}\n} 2>&1`).join('\n');

function setField(field: string, value: unknown): string {
  const patch = JSON.stringify([{ op: 'add', path: `/webhooks/0/${field}`, value }]);
  return sh(`kubectl patch validatingwebhookconfiguration policy --type=json -p '${patch}'`);
}

function views(): string[] {
  const processes = [...session.cluster.machine('cp-1').processes.values()];
  const all = processes.map((process) => process.view?.() as ApiServerView | undefined);
  const { webhooks = [] } = all.find((view) => view?.kind === 'apiserver')!;
  return webhooks.map(({ detail, lastOutcome, name }) => `${name} ${lastOutcome} ${detail}`.trim());
}

beforeAll(async () => {
  session = await openWebhookLab();
  sh(`kubectl apply -f policy/server.yaml; ${ROLLED_OUT}`);
});

test('a validating webhook denies a pod, and a mutating one fixes it first', () => {
  expect(sh('kubectl apply -f policy/validating.yaml')).toMatch(/^validating\S+ created$/);
  expect(sh(TRY)).toBe(
    'Error from server (Forbidden): admission webhook "labels.example.com" denied the request: ' +
      'every Pod needs the label "team"',
  );
  sh('kubectl apply -f policy/mutating.yaml; kubectl create deployment two --image=nginx; sleep 3');
  expect(sh('kubectl get pods -l app=two,team=unassigned --no-headers')).toMatch(/^two-\w+-\w{5} /);
  expect(views()).toEqual([
    'defaults.example.com patched CREATE pods',
    'labels.example.com allowed CREATE pods',
  ]);
  expect(sh('kubectl -n policy logs -l app=policy-webhook')).toMatch(
    /mutate CREATE pods default\/two-\w+- by \S+replicaset-controller: patched: added team=/,
  );
  sh('kubectl delete -f policy/mutating.yaml');
});

const withPath = (path: string): object => ({ service: { namespace: 'a', name: 'b', path } });
const withResources = (...resources: string[]): object[] => [
  { operations: ['CONNECT'], apiGroups: [''], apiVersions: ['v1'], resources },
];

test.each<[field: string, value: unknown, error: string]>([
  ['name', 'Labels.example.com', 'a lowercase RFC 1123 subdomain'],
  ['clientConfig', withPath('/validate_pods'), '"/validate_pods": segment[0]: a lowercase'],
  ['clientConfig', withPath('/a//b'), 'segment[1] may not be empty'],
  ['clientConfig', { url: 'https:///a' }, 'host must be specified'],
  ['clientConfig', { url: 'https://me@a.example' }, '"me": user information is not permitted'],
  ['clientConfig', { url: 'https://a.example#b' }, '"b": fragments are not permitted'],
  ['rules', withResources('pods/*', 'pods/exec'), 'is present, must not specify pods/exec'],
  ['rules', withResources('*/scale', 'jobs/scale'), "if '*/scale' is present"],
  ['rules', withResources('pods', ''), 'resources[1]: Required value'],
  ['admissionReviewVersions', ['v1', 'v1'], '[1]: Invalid value: "v1": duplicate version'],
  ['admissionReviewVersions', ['v1', 'V2'], '"V2": a DNS-1035 label'],
  ['matchConditions', [{ name: 'a', expression: ' ' }], 'expression: Required value'],
])('a webhook whose %s is %j is invalid', (field, value, error) => {
  expect(setField(field, value)).toContain(error);
});

test('changing a webhook increments the generation, and changing a label doesn’t', () => {
  const configuration = 'validatingwebhookconfiguration policy';
  sh(`kubectl label ${configuration} owner=platform`);
  setField('timeoutSeconds', 5);
  setField('timeoutSeconds', 10);
  expect(sh(`kubectl get ${configuration} -o jsonpath='{.metadata.generation}{"\\n"}'`)).toBe('3');
});

test('the stage log names the webhook', () => {
  const note = vi.spyOn(StageLog.prototype, 'note');
  observeCluster(session.cluster);
  session.input({ type: 'type', terminal: 'workstation', text: `${TRY}\r` });
  run(session, 2);
  expect(note).toHaveBeenLastCalledWith(
    'validating-admission',
    'refused',
    'Denied by labels.example.com',
  );
  expect(views()).toEqual(['labels.example.com denied every Pod needs the label "team"']);
  note.mockRestore();
});

test('an expired certificate fails every call until it is renewed and the pods restart', () => {
  const renew = (days: number): string =>
    sh(`bash policy/issue-certificate.sh ${days}
      kubectl -n policy create secret tls policy-webhook-tls --cert=policy/tls.crt \\
        --key=policy/tls.key --dry-run=client -o yaml | kubectl apply -f -`);
  const restart = `kubectl -n policy rollout restart deployment policy-webhook; ${ROLLED_OUT}`;
  renew(0);
  sh(restart);
  expect(sh(TRY)).toContain(`${FAILED}tls: failed to verify certificate: x509: certificate has ex`);
  expect(views()).toEqual(['labels.example.com failed certificate expired']);
  renew(90);
  expect(sh(TRY)).toContain('certificate has expired');
  sh(restart);
  expect(sh(`${TRY} -l team=a`)).toBe('pod/try created (server dry run)');
});

test('the network decides the error: a dropped packet times out, and no endpoint refuses', () => {
  sh('ssh cp-1 iptables -A OUTPUT -p tcp --dport 8443 -j DROP');
  expect(sh(TRY)).toBe(`${FAILED}context deadline exceeded`);
  sh('ssh cp-1 iptables -D OUTPUT -p tcp --dport 8443 -j DROP');
  sh('kubectl -n policy scale deployment policy-webhook --replicas=0; sleep 5');
  const address = sh('kubectl -n policy get service policy-webhook -o jsonpath={.spec.clusterIP}');
  expect(sh(TRY)).toBe(`${FAILED}dial tcp ${address}:443: connect: connection refused`);
});

test('a webhook that covers its own namespace blocks its own pods until it fails open', () => {
  setField('namespaceSelector', {});
  sh('kubectl -n policy scale deployment policy-webhook --replicas=1; sleep 5');
  expect(sh('kubectl -n policy get pods')).toBe('No resources found in policy namespace.');
  setField('failurePolicy', 'Ignore');
  const note = vi.spyOn(StageLog.prototype, 'note');
  observeCluster(session.cluster);
  session.input({ type: 'type', terminal: 'workstation', text: `${TRY}\r` });
  run(session, 1);
  const ignored = 'Ignored labels.example.com: connection refused';
  expect(note).toHaveBeenCalledWith('validating-admission', 'skipped', ignored);
  note.mockRestore();
  expect(sh(ROLLED_OUT)).toContain('successfully rolled out');
  expect(sh('kubectl -n kube-system logs kube-apiserver-cp-1')).toContain(
    '] Failed calling webhook, failing open labels.example.com: failed calling webhook',
  );
});

test('a webhook that is down and matches everything can still be deleted', () => {
  const everything = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'] };
  sh('kubectl -n policy scale deployment policy-webhook --replicas=0; sleep 5');
  setField('rules', [{ ...everything, resources: ['*/*'] }]);
  setField('failurePolicy', 'Fail');
  run(session, 60);
  expect(sh('kubectl create configmap blocked')).toContain('connection refused');
  sh('kubectl delete -f policy/validating.yaml');
  expect(sh('kubectl create configmap free')).toBe('configmap/free created');
  run(session, 60);
});

test('a restarted API server knows the webhooks, unless their plugin is disabled', () => {
  const restartWith = (flag: string): string =>
    sh(`ssh cp-1 "sed -i 's/- kube-apiserver$/&\\n    - ${flag}/' ${MANIFEST}"
      sleep 25; until kubectl get --raw /readyz; do sleep 1; done`);
  sh('kubectl apply -f policy/validating.yaml');
  restartWith('--profiling=false');
  expect(sh(TRY)).toContain('connection refused');
  restartWith('--disable-admission-plugins=ValidatingAdmissionWebhook');
  expect(sh(TRY)).toBe('pod/try created (server dry run)');
});

test('matchConditions get a warning', () => {
  expect(setField('matchConditions', [{ name: 'never', expression: 'false' }])).toContain(
    'Warning: webhooks[0].matchConditions is not modelled in this lab',
  );
});

test('a webhook that placeholders back is skipped, whether or not it has pods', () => {
  const warning =
    'Warning: the lab doesn\'t call webhook "defaults.example.com", because placeholders stand ' +
    'in for its server\n';
  const skipped = `${warning}pod/try created (server dry run)`;
  sh('placeholders on');
  const register = `sed s/policy-webhook/theirs/ policy/mutating.yaml | kubectl apply -f -`;
  expect(sh(register)).toContain(warning);
  expect(views()).toEqual(['defaults.example.com inactive placeholder pods']);
  expect(sh(TRY)).toBe(skipped);
  sh(`kubectl -n policy create deployment theirs --image=example.com/theirs:1 --port=443
    kubectl -n policy expose deployment theirs
    kubectl -n policy rollout status deployment theirs`);
  expect(sh(TRY)).toBe(skipped);
  sh('kubectl -n policy scale deployment theirs --replicas=0; sleep 5');
  expect(sh(TRY)).toBe(skipped);
  // The lab has this one's image, so it counts even with no pods.
  sh('kubectl apply -f policy/mutating.yaml');
  expect(sh(TRY)).toContain('connection refused');
});

test('in generation 3, a configuration is only stored', async () => {
  session = await openWebhookLab({ generation: 3 });
  expect(sh('kubectl apply -f policy/validating.yaml')).toContain('nothing in it acts on them');
  expect(sh(TRY)).toBe('pod/try created (server dry run)');
});
