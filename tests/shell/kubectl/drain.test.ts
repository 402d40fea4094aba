import { beforeEach, expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';
import { makeNodes } from './nodes.ts';

/** There are no kubelets here, so a pod that is deleted with a grace period never goes away. */
let workstation: Workstation;

beforeEach(() => {
  workstation = new Workstation(new ApiLab('drain').start());
  makeNodes(workstation, 2);
});

function makePod(name: string, node: string, spec: object = {}): void {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { nodeName: node, containers: [{ name: 'c', image: 'nginx' }], ...spec },
  };
  expect(workstation.run('kubectl create -f -', JSON.stringify(pod)).code).toBe(0);
}

const scratch = { volumes: [{ name: 'tmp', emptyDir: {} }] };

test('unmanaged pods and emptyDir data block a drain unless flags allow it', () => {
  makePod('bare', 'worker-1');
  makePod('cache', 'worker-1', scratch);
  makePod('other', 'worker-2');
  const bare = 'cannot delete Pods that declare no controller (use --force to override)';
  const local = 'cannot delete Pods with local storage (use --delete-emptydir-data to override)';
  const refused = workstation.run('kubectl drain worker-1');
  expect(refused.code).toBe(1);
  expect(refused.stdout).toBe('node/worker-1 cordoned\n');
  expect(refused.stderr).toBe(
    `error: unable to drain node "worker-1" due to error: [${bare}: default/bare, ` +
      `${local}: default/cache], continuing command...\n` +
      'There are pending nodes to be drained:\n worker-1\n' +
      `${bare}: default/bare\n${local}: default/cache\n`,
  );
  expect(workstation.run('kubectl get pods -o name').stdout.split('\n')).toHaveLength(4);
  const meant = '--force --delete-emptydir-data --grace-period=0';
  const drained = workstation.run(`kubectl drain worker-1 ${meant}`);
  expect(drained.code).toBe(0);
  expect(drained.stderr).toBe(
    'Warning: deleting Pods that declare no controller: default/bare, default/cache\n',
  );
  expect(drained.stdout).toContain('evicting pod default/bare\n');
  expect(drained.stdout).toMatch(/pod\/cache evicted\nnode\/worker-1 drained\n$/);
  expect(workstation.run('kubectl get pods -o name').stdout).toBe('pod/other\n');
});

test('drain times out on a pod that does not terminate', () => {
  makePod('slow', 'worker-1');
  const why =
    'error when waiting for pod "slow" in namespace "default" to terminate: ' +
    'context deadline exceeded';
  const late = workstation.run('kubectl drain worker-1 --force --timeout=4s');
  expect(late.code).toBe(1);
  expect(late.seconds).toBeGreaterThan(3.9);
  expect(late.seconds).toBeLessThan(5);
  expect(late.stderr).toBe(
    'Warning: deleting Pods that declare no controller: default/slow\n' +
      `There are pending pods in node "worker-1" when an error occurred: ${why}\npod/slow\n` +
      `error: unable to drain node "worker-1" due to error: ${why}, continuing command...\n` +
      `There are pending nodes to be drained:\n worker-1\n${why}\n`,
  );
  workstation.run('sleep 40');
  expect(
    workstation.run('kubectl drain worker-1 --force --skip-wait-for-delete-timeout=5').stdout,
  ).toBe('node/worker-1 already cordoned\nnode/worker-1 drained\n');
});

test('--pod-selector limits the drain, and --disable-eviction deletes directly', () => {
  makePod('a', 'worker-1');
  makePod('b', 'worker-1');
  const flags = '--force --disable-eviction --grace-period=0 --pod-selector=app=b';
  expect(workstation.run(`kubectl drain node/worker-1 ${flags}`).stdout).toBe(
    'node/worker-1 cordoned\npod/b deleted\nnode/worker-1 drained\n',
  );
  expect(workstation.run('kubectl get pods -o name').stdout).toBe('pod/a\n');
});

test('drain rejects missing, conflicting and invalid arguments', () => {
  const stderrOf = (line: string): string => workstation.run(line).stderr;
  const help = "See 'kubectl drain -h' for help and examples\n";
  expect(stderrOf('kubectl drain')).toBe(`error: USAGE: drain NODE [flags]\n${help}`);
  expect(stderrOf('kubectl drain worker-1 -l a=b')).toBe(
    `error: cannot specify both a node name and a --selector option\n${help}`,
  );
  expect(stderrOf("kubectl drain worker-1 --pod-selector='a b'")).toBe(
    'error: --pod-selector=<pod_selector> must be a valid label selector\n',
  );
  workstation.run('kubectl create cm a');
  expect(stderrOf('kubectl drain worker-1 cm/a')).toBe(
    'error: expected resource of type node, got "/v1, Resource=configmaps"\n',
  );
});
