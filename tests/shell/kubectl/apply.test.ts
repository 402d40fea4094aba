import { beforeAll, expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation;

beforeAll(() => {
  workstation = new Workstation(new ApiLab('apply').start());
});

/** Applies a pod manifest and returns kubectl's output. */
function applyPod(fields: string, spec = ''): string {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: p, ${fields}}
spec: {containers: [{name: c, image: "nginx:1.27", ports: [{containerPort: 80}]}]${spec}}
`;
  const { stderr, stdout } = workstation.run('kubectl apply -f -', pod);
  return stdout + stderr;
}

const read = (path: string): string =>
  workstation.run(`kubectl get pod p -o jsonpath='{${path}}'`).stdout;

test('apply is idempotent, and leaves fields that the manifest never set', () => {
  expect(applyPod('labels: {a: b, c: d}')).toBe('pod/p created\n');
  const tolerations = read('.spec.tolerations');
  expect(tolerations).toContain('node.kubernetes.io/not-ready');
  expect(applyPod('labels: {a: b, c: d}')).toBe('pod/p unchanged\n');
  expect(workstation.run('kubectl label pod p own=1').stdout).toBe('pod/p labeled\n');
  expect(applyPod('labels: {a: b}')).toBe('pod/p configured\n');
  expect(read('.metadata.labels')).toBe('{"a":"b","own":"1"}');
  expect(read('.spec.tolerations')).toBe(tolerations);
  expect(applyPod('labels: {a: b}')).toBe('pod/p unchanged\n');
});

test('view-last-applied prints the last applied manifest', () => {
  workstation.run('kubectl apply -f -', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: v}\n');
  expect(workstation.run('kubectl apply view-last-applied cm/v').stdout).toBe(
    'apiVersion: v1\nkind: ConfigMap\n' +
      'metadata:\n  annotations: {}\n  name: v\n  namespace: default\n',
  );
  const absent = workstation.run('kubectl apply edit-last-applied cm/v').stderr;
  expect(absent).toBe('error: kubectl apply edit-last-applied is not part of this lab\n');
});

test('--server-side takes over the fields of an earlier client-side apply', () => {
  const apply = (data: string, how: string): string => {
    const file = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: s}\ndata: ${data}\n`;
    const { stderr, stdout } = workstation.run(`kubectl apply ${how} -f -`, file);
    return stdout + stderr;
  };
  expect(apply('{a: b, c: d}', '')).toBe('configmap/s created\n');
  expect(apply('{a: b}', '--server-side')).toBe('configmap/s serverside-applied\n');
  expect(workstation.run('kubectl get cm s -o jsonpath={.data}').stdout).toBe('{"a":"b"}');
  const refused = apply('{a: x}', '--server-side --field-manager=other');
  expect(refused).toMatch(
    /^error: Apply failed with 1 conflict: conflict with "kubectl": \.data\.a\n/,
  );
  expect(refused).toContain('re-run the apply\n  command with the `--force-conflicts` flag');
});

test('apply rejects empty input, and removing a pod’s existing tolerations', () => {
  const added = ', tolerations: [{key: k, operator: Exists}]';
  const { stderr, stdout } = workstation.run('kubectl apply -f - --dry-run=client', '');
  expect(stdout + stderr).toBe('error: no objects passed to apply\n');
  expect(applyPod('labels: {a: b}', added)).toBe(
    'The Pod "p" is invalid: spec.tolerations: Forbidden: existing toleration can not be ' +
      'modified except its tolerationSeconds\n',
  );
});

test('apply --force recreates an immutable object', () => {
  const file = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\nimmutable: true\ndata: ';
  workstation.run('kubectl apply -f -', `${file}{a: b}`);
  const uid = workstation.run('kubectl get cm m -o jsonpath={.metadata.uid}').stdout;
  const refused = workstation.run('kubectl apply -f -', `${file}{a: c}`);
  expect(refused.stderr).toContain('data: Forbidden: field is immutable when `immutable` is set');
  expect(workstation.run('kubectl apply --force -f -', `${file}{a: c}`).stdout).toBe(
    'configmap/m configured\n',
  );
  expect(workstation.run('kubectl get cm m -o jsonpath={.metadata.uid}').stdout).not.toBe(uid);
});
