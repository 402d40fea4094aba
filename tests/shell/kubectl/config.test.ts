import { expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const workstation = new Workstation(new ApiLab('config').start());
const outputOf = (line: string): string => {
  const { stderr, stdout } = workstation.run(line);
  return stdout + stderr;
};
const file = outputOf('echo -n ${KUBECONFIG:-/root/.kube/config}');
const admin = 'admin@kubernetes';
const elsewhere =
  'The connection to the server localhost:8080 was refused' +
  ' - did you specify the right host or port?\n';

test('without a server in the kubeconfig, kubectl tries localhost:8080', () => {
  expect(outputOf('kubectl --kubeconfig /dev/null version')).toContain(elsewhere);
  expect(outputOf('kubectl --kubeconfig /dev/null config view')).toContain('\nclusters: null\n');
  expect(outputOf('kubectl config unset current-context')).toBe(
    'Property "current-context" unset.\n',
  );
  expect(outputOf('kubectl version')).toContain(elsewhere);
  expect(outputOf(`kubectl config use-context ${admin}`)).toMatch(/^Switched/);
});

test('a renamed context stays the current one', () => {
  const rename = 'kubectl config rename-context';
  expect(outputOf(`${rename} ${admin} prod`)).toBe(`Context "${admin}" renamed to "prod".\n`);
  expect(outputOf('kubectl config current-context')).toBe('prod\n');
  expect(outputOf('kubectl get ns default -o name')).toBe('namespace/default\n');
  expect(outputOf(`${rename} a b`)).toBe(
    `error: cannot rename the context "a", it's not in ${file}\n`,
  );
  expect(outputOf(`${rename} prod prod`)).toBe(
    `error: cannot rename the context "prod", the context "prod" already exists in ${file}\n`,
  );
  outputOf(`${rename} prod ${admin}`);
});

test.each([
  ['contexts.a.b.user', 'current map key `a.b` is invalid'],
  ['current-context.a', 'unable to parse one or more field values of current-context.a'],
  ['context', 'unable to parse context after [] at api.Config'],
])('config unset rejects the path %s', (path, why) => {
  expect(outputOf(`kubectl config unset ${path}`)).toBe(`error: ${why}\n`);
});

test.each(['unset', 'rename-context', 'use-context'])('config %s requires arguments', (name) => {
  expect(workstation.run(`kubectl config ${name}`)).toMatchObject({
    stdout: workstation.run(`kubectl config ${name} --help`).stdout,
    stderr: 'error: Unexpected args: []\n',
    code: 1,
  });
});

test('config unset handles a context name that contains a dot', () => {
  outputOf('kubectl config set-context a.b --cluster=c --user=u --namespace=n');
  outputOf('kubectl config unset contexts.a.b.namespace');
  expect(outputOf('kubectl config get-contexts a.b --no-headers')).toMatch(/^ +a\.b +c +u +\n$/);
  outputOf('kubectl config unset contexts.a.b');
  expect(outputOf('kubectl config get-contexts a.b')).toContain('error: context a.b not found\n');
});

test('set-credentials adds a user, and replaces its token', () => {
  expect(outputOf('kubectl config set-credentials ci --token=old')).toBe('User "ci" set.\n');
  outputOf('kubectl config set-credentials ci --token=new');
  const token = `-o jsonpath='{.users[?(@.name=="ci")].user.token}'`;
  expect(outputOf(`kubectl config view --raw ${token}`)).toBe('new');
  expect(outputOf('kubectl config set-credentials ci --exec-command=x')).toContain(
    'not part of this lab',
  );
  outputOf('kubectl config delete-user ci');
});

test('delete-context warns about the active context, and unknown names are errors', () => {
  expect(outputOf(`kubectl config delete-context ${admin}`)).toBe(
    `deleted context ${admin} from ${file}\nwarning: this removed your active context, use` +
      ' "kubectl config use-context" to select a different one\n',
  );
  expect(outputOf('kubectl get ns')).toBe(
    `Error in configuration: context was not found for specified context: ${admin}\n`,
  );
  for (const kind of ['context', 'cluster', 'user']) {
    expect(outputOf(`kubectl config delete-${kind} none`)).toBe(
      `error: cannot delete ${kind} none, not in ${file}\n`,
    );
  }
});
