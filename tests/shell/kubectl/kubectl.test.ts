import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';
import { makeNodes } from './nodes.ts';

const refused =
  'The connection to the server cp-1:6443 was refused - did you specify the right host or port?\n';

describe('connecting to the API server', () => {
  it('caches API discovery', () => {
    const workstation = new Workstation(new ApiLab('cache').start());
    const paths = (line: string): string[] =>
      [...workstation.run(line).stderr.matchAll(/url="https:\/\/cp-1:6443([^"]*)"/g)].map(
        ([, path]) => path!,
      );
    expect(paths('kubectl get pods -v=6')).toEqual([
      '/api?timeout=32s',
      '/apis?timeout=32s',
      '/api/v1/namespaces/default/pods?limit=500',
    ]);
    expect(paths('kubectl get pods -v=6')).toEqual(['/api/v1/namespaces/default/pods?limit=500']);
  });

  it('prompts for a username if the kubeconfig has no credentials', () => {
    const workstation = new Workstation(new ApiLab('nobody').start());
    workstation.run('kubectl config set-context --current --user=nobody');
    const ask = (input: string): string => {
      const { stdout, stderr } = workstation.run(`${input} kubectl get pods`);
      return stdout + stderr;
    };
    expect(ask(': |')).toBe('Please enter Username: error: EOF\n');
    expect(ask('echo jane |')).toMatch(/Username: Please enter Password: error: error reading/);
  });

  it.each([
    ['--user=jane', 'auth info "jane" does not exist'],
    ['--cluster=far', 'cluster "far" does not exist'],
  ])('fails without prompting if %s is not in the kubeconfig', (flag, why) => {
    const { stdout, stderr } = new Workstation(new ApiLab('nobody')).run(
      `kubectl ${flag} get pods`,
    );
    expect(stdout + stderr).toBe(`error: ${why}\n`);
  });

  it('logs five discovery errors if the server is down and nothing is cached', () => {
    const { code, seconds, stderr } = new Workstation(new ApiLab('dead')).run('kubectl get nodes');
    const lines = stderr.split('\n');
    const url = 'Get \\\\"https://cp-1:6443/api\\?timeout=32s\\\\"';
    const refusal = 'dial tcp 10\\.0\\.0\\.21:6443: connect: connection refused';
    const what = `couldn't get current server API group list: ${url}: ${refusal}`;
    const unhandled = new RegExp(`memcache\\.go:265\\] "Unhandled Error" err="${what}"$`);
    expect(lines.slice(0, 5).every((line) => unhandled.test(line))).toBe(true);
    expect(lines.slice(5).join('\n')).toBe(refused);
    expect([code, seconds < 1]).toEqual([1, true]);
  });

  it('waits ten seconds for a frozen server', () => {
    const workstation = new Workstation(new ApiLab('frozen').start());
    workstation.run('kubectl get nodes');
    workstation.lab.node.apiserver!.signal('SIGSTOP');
    const { code, seconds, stderr } = workstation.run('kubectl get nodes');
    expect(stderr).toBe('Unable to connect to the server: net/http: TLS handshake timeout\n');
    expect([code, Math.round(seconds)]).toEqual([1, 10]);
  });

  it('gives up after --request-timeout', () => {
    const workstation = new Workstation(new ApiLab('hurry').start());
    workstation.run('kubectl get nodes');
    workstation.lab.node.etcd!.signal('SIGKILL');
    const { code, seconds } = workstation.run('kubectl get pods --request-timeout=3s');
    expect([code, Math.round(seconds)]).toEqual([1, 3]);
    expect(workstation.run('kubectl get pods --request-timeout=soon').stderr).toMatch(
      /^error: invalid timeout value/,
    );
  });

  it('falls back to localhost:8080 without a kubeconfig', () => {
    const { stderr } = new Workstation(new ApiLab('none')).run('unset KUBECONFIG; kubectl version');
    expect(stderr).toBe(refused.replace('cp-1:6443', 'localhost:8080'));
  });

  it('switches contexts, and rejects an unknown context or kubeconfig', () => {
    const workstation = new Workstation(new ApiLab('contexts').start());
    expect(workstation.run('kubectl --context nosuch get pods').stderr).toBe(
      'error: context "nosuch" does not exist\n',
    );
    expect(workstation.run('kubectl config use-context nosuch').stderr).toBe(
      'error: no context exists with the name: "nosuch"\n',
    );
    expect(workstation.run('kubectl config use-context admin@kubernetes').stdout).toBe(
      'Switched to context "admin@kubernetes".\n',
    );
    expect(workstation.run('kubectl get ns -o name').stdout).toContain('namespace/default\n');
    expect(workstation.run('kubectl --kubeconfig nosuch.conf get ns').stderr).toBe(
      'error: stat nosuch.conf: no such file or directory\n',
    );
  });
});

describe('output', () => {
  const workstation = new Workstation(new ApiLab('prints').start());
  makeNodes(workstation, 2);
  const outputOf = (line: string, stdin = ''): string => {
    const { stderr, stdout } = workstation.run(line, stdin);
    return stdout + stderr;
  };

  it('never narrows a column during a watch', () => {
    const { out, process } = workstation.start('timeout 5 kubectl get cm -w');
    workstation.lab.run(1);
    workstation.run('kubectl create cm a --from-literal=x=1');
    workstation.run('kubectl create cm a-much-longer-name --from-literal=x=1');
    workstation.run('kubectl delete cm a');
    workstation.lab.runUntil(() => process.state === 'exited');
    expect(out.text).toBe(
      'NAME   DATA   AGE\n' +
        'a      1      0s\n' +
        'a-much-longer-name   1      0s\n' +
        'a                    1      0s\n',
    );
    expect(process.exit!.code).toBe(124);
  });

  it('quotes only the YAML strings that would be ambiguous', () => {
    const data = {
      plain: 'two words',
      number: '12',
      truth: 'yes',
      nothing: '',
      star: '*',
      colon: 'a: b',
      url: 'https://10.0.0.21:6443',
      lines: 'one\ntwo\n',
      open: 'one\ntwo',
      tab: 'a\tb',
      time: '2026-11-02T08:00:00Z',
    };
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'quotes' }, data };
    outputOf('kubectl create -f -', JSON.stringify(object));
    const text = outputOf('kubectl get cm quotes -o yaml');
    expect(text.slice(text.indexOf('data:'), text.indexOf('kind:'))).toBe(`data:
  colon: 'a: b'
  lines: |
    one
    two
  nothing: ""
  number: "12"
  open: |-
    one
    two
  plain: two words
  star: '*'
  tab: "a\\tb"
  time: "2026-11-02T08:00:00Z"
  truth: "yes"
  url: https://10.0.0.21:6443
`);
  });

  it('evaluates JSONPath templates', () => {
    const path = (template: string): string =>
      outputOf(`kubectl get nodes -o jsonpath='${template}'`);
    expect(path('{.items[*].metadata.name}')).toBe('worker-1 worker-2');
    expect(path('{range .items[*]}{.metadata.name}{"\\t"}{.spec.podCIDR}{"\\n"}{end}')).toBe(
      'worker-1\t10.244.1.0/24\nworker-2\t10.244.2.0/24\n',
    );
    expect(path('{.items[-1:].metadata.name}')).toBe('worker-2');
    const ready = '{.items[0].status.conditions[?(@.type=="Ready")].status}';
    expect(path(ready)).toBe('True');
    expect(path('{.items[0].status.nodeInfo}')).toMatch(/^\{"architecture":"amd64",/);
    const label = '{.items[0].metadata.labels.kubernetes\\.io/hostname}';
    expect(path(label)).toBe('worker-1');
    expect(path('{.items[7].metadata.name}')).toContain(
      'array index out of bounds: index 7, length 2',
    );
  });

  it('supports --sort-by, label columns and custom columns', () => {
    const args = '--sort-by=.metadata.name --no-headers';
    expect(outputOf(`kubectl get nodes ${args} --show-labels`).replace(/\d+s /g, '0s ')).toBe(
      'worker-1   Ready   <none>   0s    v1.36.3   kubernetes.io/hostname=worker-1\n' +
        'worker-2   Ready   <none>   0s    v1.36.3   kubernetes.io/hostname=worker-2\n',
    );
    const columns = 'NAME:.metadata.name,CPU:.status.capacity.cpu,NONE:.spec.nothing';
    expect(outputOf(`kubectl get nodes -o custom-columns=${columns}`)).toBe(
      'NAME       CPU   NONE\nworker-1   1     <none>\nworker-2   1     <none>\n',
    );
    expect(outputOf('kubectl get nodes -L kubernetes.io/hostname')).toContain('HOSTNAME\n');
  });

  it('rejects invalid arguments, and reports unsupported commands', () => {
    expect(outputOf('kubectl get nodes -o foo')).toMatch(
      /^error: unable to match a printer suitable .* "foo", allowed formats are: /,
    );
    expect(outputOf('kubectl get pods -l a=b=c')).toBe(
      'Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label ' +
        'selector ' +
        `"a=b=c", field selector "": found '=', expected: ',' or 'end of string'\n`,
    );
    expect(outputOf('kubectl kustomize .')).toBe(
      'error: kubectl kustomize is not part of this lab\n',
    );
    expect(outputOf('kubectl get pod/x y')).toMatch(
      /^error: there is no need to specify a resource type/,
    );
    expect(outputOf('kubectl get pods x -A')).toBe(
      'error: a resource cannot be retrieved by name across all namespaces\n',
    );
    expect(outputOf('kubectl')).toMatch(/^kubectl controls the Kubernetes cluster manager\.\n/);
  });
});

describe('apply and delete', () => {
  const workstation = new Workstation(new ApiLab('apply').start());
  const manifest = (data: object): string =>
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data });
  const apply = (data: object): string =>
    workstation.run('kubectl apply -f -', manifest(data)).stdout;

  it('apply creates and updates an object, and removes fields that left the manifest', () => {
    expect(apply({ x: '1', y: '2' })).toBe('configmap/a created\n');
    expect(apply({ x: '1', y: '2' })).toBe('configmap/a unchanged\n');
    workstation.run('kubectl get cm a -o yaml | sed \'s/x: .1.$/z: "9"/\' > b.yaml');
    expect(apply({ x: '3' })).toBe('configmap/a configured\n');
    expect(workstation.run("kubectl get cm a -o jsonpath='{.data}'").stdout).toBe('{"x":"3"}');
  });

  it('delete waits for finalizers', () => {
    workstation.run('kubectl label cm a x=y');
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'held', finalizers: ['example.com/x'] },
    };
    workstation.run('kubectl create -f -', JSON.stringify(object));
    const startUs = workstation.lab.kernel.nowUs;
    const { out, process } = workstation.start('kubectl delete cm held');
    workstation.lab.run(5);
    expect(out.text).toBe('configmap "held" deleted from default namespace\n');
    expect(process.state).toBe('running');
    workstation.lab.request('PATCH', '/api/v1/namespaces/default/configmaps/held', {
      body: { metadata: { finalizers: null } },
      contentType: 'application/merge-patch+json',
    });
    workstation.lab.runUntil(() => process.state === 'exited');
    expect(workstation.lab.kernel.nowUs - startUs).toBeLessThan(7 * SECOND);
    expect(process.exit!.code).toBe(0);
  });

  it('delete selects by label, and reports when nothing matches', () => {
    expect(workstation.run('kubectl delete cm -l x=y').stdout).toBe(
      'configmap "a" deleted from default namespace\n',
    );
    expect(workstation.run('kubectl delete cm -l x=y').stdout).toBe('No resources found\n');
    expect(workstation.run('kubectl delete cm a --timeout=1s').stderr).toBe(
      'Error from server (NotFound): configmaps "a" not found\n',
    );
  });
});
