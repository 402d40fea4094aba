import { beforeAll, expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation;

beforeAll(() => {
  workstation = new Workstation(new ApiLab('everyday').start());
});

/** Returns standard output followed by standard error. */
function outputOf(line: string, stdin = ''): string {
  const { stderr, stdout } = workstation.run(line, stdin);
  return stdout + stderr;
}

test('a manifest with a BOM and CRLF line endings is accepted', () => {
  const file = 'apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: windows}\r\n';
  expect(outputOf('kubectl apply -f -', `\ufeff${file}`)).toBe('configmap/windows created\n');
  workstation.machine.files.write('/srv/w.yaml', `\ufeff${file}`);
  expect(outputOf('kubectl apply -f w.yaml')).toBe('configmap/windows unchanged\n');
  const two = `\ufeff${file}---\r\n${file.replace('windows', 'more')}`;
  expect(outputOf('kubectl create -f - --dry-run=client', two)).toBe(
    'configmap/windows created (dry run)\nconfigmap/more created (dry run)\n',
  );
});

test('a server dry run fails as the real request would, and stores nothing', () => {
  expect(outputOf('kubectl create ns default --dry-run=server')).toBe(
    'Error from server (AlreadyExists): namespaces "default" already exists\n',
  );
  expect(outputOf('kubectl create ns new --dry-run=server')).toBe(
    'namespace/new created (server dry run)\n',
  );
  expect(outputOf('kubectl get ns new')).toContain('not found');
  expect(outputOf('kubectl create cm x -n none --dry-run=server')).toContain(
    'namespaces "none" not found',
  );
});

test('a watch ends at --request-timeout', () => {
  const { code, seconds, stdout } = workstation.run(
    'kubectl get ns default -w --request-timeout=2s',
  );
  expect(stdout).toContain('default   Active');
  expect(seconds).toBeGreaterThan(1.9);
  expect(seconds).toBeLessThan(3);
  expect(code).toBe(0);
});

test('a watch lists existing objects once, and shows one that stops matching as DELETED', () => {
  outputOf('kubectl create cm a; kubectl create cm b; kubectl label cm a b x=y');
  const meanwhile = '(sleep 1; kubectl label cm a x-; kubectl create cm c) >/dev/null &';
  const watch = 'timeout 3 kubectl get cm -l x=y -w --output-watch-events --no-headers';
  const rows = outputOf(`${meanwhile} ${watch}`).trim().split('\n');
  expect(rows.map((row) => row.split(/\s+/).slice(0, 2).join(' '))).toEqual([
    'ADDED a',
    'ADDED b',
    'DELETED a',
  ]);
});

test('--sort-by compares the numbers in names numerically', () => {
  for (const name of ['w-10', 'w-2', 'w-1']) outputOf(`kubectl create cm ${name}`);
  outputOf('kubectl label cm w-10 w-2 w-1 sort=it');
  expect(outputOf('kubectl get cm -l sort=it --sort-by=.metadata.name -o name')).toBe(
    'configmap/w-1\nconfigmap/w-2\nconfigmap/w-10\n',
  );
});

test('a document of an unknown kind is skipped, but a YAML error stops the file', () => {
  const map = (name: string): string => {
    return `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n---\n`;
  };
  const foo = 'apiVersion: x/v1\nkind: Foo\nmetadata: {name: f}\n---\n';
  const unknown =
    'resource mapping not found for name: "f" namespace: "" from "STDIN": ' +
    'no matches for kind "Foo" in version "x/v1"\nensure CRDs are installed first';
  expect(outputOf('kubectl apply -f -', map('part-1') + foo + map('part-2'))).toBe(
    `configmap/part-1 created\nconfigmap/part-2 created\nerror: ${unknown}\n`,
  );
  const exists = (name: string): string => {
    const why = `error when creating "STDIN": configmaps "${name}" already exists`;
    return `Error from server (AlreadyExists): ${why}\n`;
  };
  expect(outputOf('kubectl create -f -', map('part-1') + foo + map('part-2') + foo)).toBe(
    `${exists('part-1')}${exists('part-2')}[${unknown}]\n`,
  );
  expect(outputOf('kubectl create -f -', `${map('part-3')}a: b: c\n---\n${map('part-4')}`)).toBe(
    'configmap/part-3 created\nerror: error parsing STDIN: error converting YAML to JSON: ' +
      'yaml: mapping values are not allowed in this context\n',
  );
  expect(outputOf('kubectl delete -f - --ignore-not-found=false', map('part-4'))).toBe(
    'Error from server (NotFound): error when deleting "STDIN": configmaps "part-4" not found\n',
  );
});

test('a single-quoted JSON patch gets the server’s BadRequest error', () => {
  outputOf('kubectl create cm patched');
  expect(outputOf(`kubectl patch cm patched -p "{'data':{'a':'b'}}"`)).toBe(
    String.raw`Error from server (BadRequest): invalid character '\'' looking for beginning of ` +
      'object key string\n',
  );
});

test('describe shows the conditions that block a namespace’s deletion', () => {
  outputOf('kubectl create ns held');
  const condition = {
    type: 'NamespaceFinalizersRemaining',
    status: 'True',
    lastTransitionTime: '2026-11-02T08:00:00Z',
    reason: 'SomeFinalizersRemain',
    message:
      'Some content in the namespace has finalizers remaining: ' +
      'example.com/hold in 1 resource instances',
  };
  const patch = JSON.stringify({ status: { conditions: [condition] } });
  outputOf(`kubectl patch ns held --subresource=status --type=merge -p '${patch}'`);
  const description = outputOf('kubectl describe ns held');
  expect(description).toMatch(/^  Type +Status +LastTransitionTime +Reason +Message$/m);
  expect(description).toContain(`SomeFinalizersRemain  ${condition.message}\n`);
});

test('missing template labels are reported as null', () => {
  const file =
    'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: bare}\nspec: {template: {}}';
  expect(outputOf('kubectl apply -f -', file)).toContain(
    '* spec.template.metadata.labels: Invalid value: null: `selector` does not match template',
  );
});

test('set-context creates a context or changes its default namespace', () => {
  expect(outputOf('kubectl config set-context --current --namespace=kube-system')).toMatch(
    /^Context ".+" modified\.\n$/,
  );
  expect(outputOf('kubectl create cm there')).toBe('configmap/there created\n');
  expect(outputOf('kubectl config view --minify')).toContain('    namespace: kube-system\n');
  outputOf('kubectl config set-context --current --namespace=default');
  expect(outputOf('kubectl get cm -n kube-system -o name')).toContain('configmap/there\n');
  expect(outputOf('kubectl config set-context dev --cluster=c --user=u')).toBe(
    'Context "dev" created.\n',
  );
  expect(outputOf('kubectl config get-contexts dev --no-headers')).toMatch(/^ +dev +c +u +\n$/);
  expect(outputOf('kubectl config set-context')).toBe(
    'error: you must specify a non-empty context name or --current\n',
  );
});

test('errors for APIs that no real cluster serves do not mention the lab', () => {
  const old = 'apiVersion: extensions/v1beta1\nkind: Ingress\n';
  expect(outputOf('kubectl apply -f -; kubectl get sts.batch', old)).not.toContain('this lab');
});

test.each(['apply', 'create', 'delete', 'diff', 'get', 'replace'])(
  'kubectl %s -f URL says that the lab is offline, and what to do instead',
  (command) => {
    const { code, stderr } = workstation.run(
      `kubectl ${command} -f https://shop.example/k8s/shop.yaml`,
    );
    expect(stderr).toMatch(/unable to read URL .*this lab is offline\n.*Files pane.*-f shop.yaml/s);
    expect(code).not.toBe(0);
  },
);

test('kubectl delete --ignore-not-found is silent about a missing object', () => {
  const run = workstation.run('kubectl delete configmap gone --ignore-not-found');
  expect(run).toMatchObject({ stdout: '', stderr: '', code: 0 });
});

test('kubectl prints headers at -v=7, and bodies at -v=8', () => {
  const headers = outputOf('kubectl get namespace default -v=7');
  expect(headers).toMatch(/"Request" verb="GET" url=\S+ headers=<\n\tAccept: /);
  expect(headers).not.toContain('Body');
  const bodies = outputOf('kubectl get clusterroles -v=8');
  expect(bodies).toMatch(/"Response Body" body=".*\[truncated \d+ chars\]"/);
  expect(bodies).toContain('\tContent-Type: application/json\n');
  expect(outputOf('kubectl --kubeconfig badtoken.conf get ns -v=7')).toContain('Bearer <masked>');
});
