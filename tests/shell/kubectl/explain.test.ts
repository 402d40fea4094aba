import { beforeAll, expect, test } from 'vitest';
import { completeKubectl } from '../../../labs/shell/kubectl/cli/complete.ts';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation;

beforeAll(() => {
  workstation = new Workstation(new ApiLab('explain').start());
});

test('shows a field’s type, description and subfields', () => {
  const { code, stdout } = workstation.run('kubectl explain pod.spec.restartPolicy');
  expect(code).toBe(0);
  expect(stdout).toContain(
    'KIND:       Pod\nVERSION:    v1\n\nFIELD: restartPolicy <string>\nENUM:\n' +
      '    Always\n    Never\n    OnFailure\n\nDESCRIPTION:\n    Restart policy for all containers',
  );
  const all = workstation.run('kubectl explain deploy.spec --recursive --max-depth=2').stdout;
  expect(all).toContain('\n  selector\t<LabelSelector> -required-\n    matchExpressions\t<[]Label');
  expect(all).not.toContain('\n      ');
});

test('accepts an API group after a full resource name, but not after a short name', () => {
  const { stdout } = workstation.run('kubectl explain daemonsets.apps.spec.minReadySeconds');
  expect(stdout).toContain('FIELD: minReadySeconds <integer>');
  expect(workstation.run('kubectl explain daemonsets.apps').code).toBe(0);
  expect(workstation.run('kubectl explain ds.apps').stderr).toBe(
    'error: field "apps" does not exist\n',
  );
});

test('completes field names', () => {
  const complete = (word: string): readonly string[] =>
    completeKubectl(['kubectl', 'explain', word], workstation.machine) as readonly string[];
  expect(complete('pod.spec.host')).toEqual([
    ...['pod.spec.hostAliases', 'pod.spec.hostIPC', 'pod.spec.hostNetwork', 'pod.spec.hostPID'],
    ...['pod.spec.hostUsers', 'pod.spec.hostname', 'pod.spec.hostnameOverride'],
  ]);
  expect(complete('deploy')).toContain('deployments');
});

test('has a description for every served kind and its metadata', () => {
  const names = workstation.run('kubectl api-resources -o name').stdout.trim().split('\n');
  expect(names).toContain('endpointslices.discovery.k8s.io');
  const silent = names.filter((name) => {
    const kind = name.split('.')[0]!;
    const { code, stdout } = workstation.run(
      `kubectl explain ${kind}; kubectl explain ${kind}.metadata`,
    );
    return code !== 0 || /<(empty|no description)>/.test(stdout);
  });
  // The Kubernetes source has no description of a CertificateSigningRequest's metadata.
  expect(silent).toEqual(['certificatesigningrequests.certificates.k8s.io']);
});

test('separates paragraphs with an empty line', () => {
  expect(workstation.run('kubectl explain csr').stdout).toMatch(/issued\.\n *\n +Kubelets use/);
});

test.each([
  'pod.spec.containers.livenessProbe',
  'pod.spec.containers.envFrom.secretRef',
  'pod.spec.ephemeralContainers',
  'pod.spec.volumes',
  'pv.spec',
  'validatingwebhookconfiguration.webhooks.rules',
])('describes the fields that %s gets from inlined structs', (path) => {
  const { stdout } = workstation.run(`kubectl explain ${path}`);
  expect(stdout).toContain('FIELDS:');
  expect(stdout).not.toContain('<no description>');
});
