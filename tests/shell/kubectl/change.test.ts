import { beforeAll, expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation;

beforeAll(() => {
  workstation = new Workstation(new ApiLab('change').start());
  workstation.run('kubectl create -f -', 'apiVersion: v1\nkind: Node\nmetadata: {name: n1}\n');
});

/** Returns standard output followed by standard error. */
function outputOf(line: string, stdin = ''): string {
  const { stderr, stdout } = workstation.run(line, stdin);
  return stdout + stderr;
}

const data = (name: string): string => outputOf(`kubectl get cm ${name} -o jsonpath={.data}`);

test('patch supports all three patch types, and reports when nothing changed', () => {
  outputOf('kubectl create cm p --from-literal=a=b');
  expect(outputOf(`kubectl patch cm p -p '{"data":{"c":"d"}}'`)).toBe('configmap/p patched\n');
  expect(outputOf(`kubectl patch cm p -p 'data: {c: d}'`)).toBe(
    'configmap/p patched (no change)\n',
  );
  expect(outputOf(`kubectl patch cm/p --type=merge -p '{"data":{"a":null}}'`)).toBe(
    'configmap/p patched\n',
  );
  const json = '[{"op":"add","path":"/data/e","value":"f"}]';
  expect(outputOf(`kubectl patch cm p --type=json -p '${json}' --dry-run=client -o name`)).toBe(
    'configmap/p\n',
  );
  expect(outputOf(`kubectl patch cm p --type json -p '${json}'`)).toBe('configmap/p patched\n');
  expect(data('p')).toBe('{"c":"d","e":"f"}');
  const wrong = '[{"op":"test","path":"/data/e","value":"x"}]';
  expect(outputOf(`kubectl patch cm p --type=json -p '${wrong}'`)).toBe(
    'The request is invalid: the server rejected our request due to an error in our request\n',
  );
  expect(outputOf('kubectl patch cm p --type=x -p {}')).toBe(
    'error: --type must be one of [json merge strategic], not "x"\n',
  );
});

test('taint adds, overwrites and removes a taint, and rejects a duplicate', () => {
  const set = 'kubectl taint node n1 dedicated=db:NoSchedule';
  expect(outputOf(set)).toBe('node/n1 tainted\n');
  expect(outputOf(set)).toBe(
    'error: node n1 already has dedicated taint(s) with same effect(s) and --overwrite is false\n',
  );
  expect(outputOf('kubectl taint nodes n1 dedicated=web:NoSchedule --overwrite')).toBe(
    'node/n1 modified\n',
  );
  const taints = 'kubectl get node n1 -o jsonpath={.spec.taints}';
  expect(outputOf(taints)).toBe('[{"effect":"NoSchedule","key":"dedicated","value":"web"}]');
  expect(outputOf('kubectl taint node n1 dedicated-')).toBe('node/n1 untainted\n');
  expect(outputOf(taints)).toBe('');
  expect(outputOf('kubectl taint node n1 dedicated-')).toBe('error: taint "dedicated" not found\n');
  expect(outputOf('kubectl taint node n1 a=b:Frob')).toMatch(
    /^error: invalid taint effect: Frob, unsupported taint effect\nSee 'kubectl taint -h'/,
  );
});

test('wait returns when the condition is met, on timeout, or if the object is missing', () => {
  outputOf('kubectl create cm w');
  const later = (line: string): string => `(sleep 3; ${line} >/dev/null) &`;
  const become = later(`kubectl patch cm w -p '{"data":{"a":"b"}}'`);
  const met = workstation.run(`${become} kubectl wait cm/w --for=jsonpath='{.data.a}'=b`);
  expect(met).toMatchObject({ stdout: 'configmap/w condition met\n', code: 0 });
  expect(met.seconds).toBeGreaterThan(3);
  const late = workstation.run('kubectl wait cm/w --for=condition=Ready --timeout=2s');
  expect(late).toMatchObject({
    code: 1,
    stderr: 'error: timed out waiting for the condition on configmaps/w\n',
  });
  expect(late.seconds).toBeCloseTo(2, 1);
  expect(outputOf('kubectl wait --for=condition=Ready cm/none --timeout=2s')).toBe(
    'Error from server (NotFound): configmaps "none" not found\n',
  );
  expect(outputOf(`${later('kubectl delete cm w')} kubectl wait --for=delete cm/w`)).toBe(
    'configmap/w condition met\n',
  );
  expect(outputOf(`${later('kubectl create cm new')} kubectl wait --for=create cm/new`)).toBe(
    'configmap/new condition met\n',
  );
  expect(outputOf('kubectl wait cm/new')).toBe('error: unrecognized condition: []\n');
});

test('replace overwrites an object, but not with a stale resourceVersion', () => {
  outputOf('kubectl create cm r --from-literal=a=b; kubectl get cm r -o yaml > r.yaml');
  expect(outputOf('kubectl replace -f r.yaml')).toBe('configmap/r replaced\n');
  outputOf('kubectl label cm r z=1');
  expect(outputOf('kubectl replace -f r.yaml')).toBe(
    'Error from server (Conflict): error when replacing "r.yaml": Operation cannot be ' +
      'fulfilled on configmaps "r": the object has been modified; please apply your changes to ' +
      'the latest version and try again\n',
  );
  const plain = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: r}\ndata: {c: d}\n';
  expect(outputOf('kubectl replace -f -', plain)).toBe('configmap/r replaced\n');
  expect(data('r')).toBe('{"c":"d"}');
  expect(outputOf('kubectl replace --force -f -', plain)).toBe(
    'configmap "r" deleted from default namespace\nconfigmap/r replaced\n',
  );
  expect(outputOf('kubectl replace -f -', plain.replace('name: r', 'name: none'))).toBe(
    'Error from server (NotFound): error when replacing "STDIN": configmaps "none" not found\n',
  );
});

test('edit saves valid changes, and keeps a copy of rejected ones', () => {
  outputOf('kubectl create cm e --from-literal=a=b');
  const edit = (editor: string): string => outputOf(`EDITOR='${editor}' kubectl edit cm e`);
  expect(edit('sed -i s/a:.b/a:\\ c/')).toBe('configmap/e edited\n');
  expect(data('e')).toBe('{"a":"c"}');
  expect(edit('true')).toBe('Edit cancelled, no changes made.\n');
  const refused = edit('sed -i s/a:.c/a.b!:\\ c/').split('\n');
  expect(refused).toEqual([
    'error: configmaps "e" is invalid',
    expect.stringMatching(/^A copy of your changes has been stored to ".*kubectl-edit-\d+\.yaml"$/),
    'error: Edit cancelled, no valid changes were saved.',
    '',
  ]);
  expect(edit('none')).toBe('error: unable to launch the editor "none"\n');
});

test('diff shows what apply would change, and changes nothing', () => {
  const file = (value: string): string => {
    return `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: d}\ndata: {a: ${value}}\n`;
  };
  const made = workstation.run('kubectl diff -f -', file('b'));
  expect(made.code).toBe(1);
  const name = 'v1\\.ConfigMap\\.default\\.d';
  const folders = `\\S*/LIVE-\\d+/${name} \\S*/MERGED-\\d+/${name}`;
  expect(made.stdout).toMatch(new RegExp(`^diff -u -N ${folders}\n--- `));
  expect(made.stdout).toContain('@@ -0,0 +1,');
  outputOf('kubectl apply -f -', file('b'));
  expect(workstation.run('kubectl diff -f -', file('b'))).toMatchObject({ stdout: '', code: 0 });
  expect(outputOf('kubectl diff -f - | grep "^[-+] "', file('c'))).toBe('-  a: b\n+  a: c\n');
  expect(data('d')).toBe('{"a":"b"}');
  expect(workstation.run('kubectl diff -f none')).toMatchObject({ code: 2 });
  expect(outputOf('ls -R /')).not.toMatch(/LIVE|MERGED/);
});

test('set serviceaccount changes the pod template', () => {
  outputOf('kubectl create deployment api --image=nginx');
  const updated = 'deployment.apps/api serviceaccount updated\n';
  expect(outputOf('kubectl set serviceaccount deployment api first')).toBe(updated);
  expect(outputOf('kubectl set sa deploy/api second')).toBe(updated);
  expect(outputOf('kubectl set sa deploy/api second')).toBe(updated);
  const path = '{.spec.template.spec.serviceAccountName}';
  expect(outputOf(`kubectl get deployment api -o jsonpath=${path}`)).toBe('second');
  expect(outputOf('kubectl set sa')).toBe('error: serviceaccount is required\n');
  expect(outputOf('kubectl set sa deploy/api Bad')).toMatch(
    /^error: failed to patch ServiceAccountName Deployment.apps "api" is invalid: /,
  );
});

test('set selector replaces the whole selector of a Service', () => {
  outputOf('kubectl create service clusterip front --tcp=80');
  expect(outputOf('kubectl set selector svc front a=b,c=d')).toBe(
    'service/front selector updated\n',
  );
  expect(outputOf('kubectl set selector svc front "a in (b)"')).toContain('not supported');
  expect(outputOf('kubectl get svc front -o jsonpath={.spec.selector}')).toBe('{"a":"b","c":"d"}');
  expect(outputOf('kubectl set selector node n1 a=b')).toContain('only supported for Services');
});
