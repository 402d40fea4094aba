import { beforeAll, describe, expect, it } from 'vitest';
import { findLesson } from '../../../labs/lessons/index.ts';
import { metricsServerManifestWith } from '../../../labs/lessons/kit/manifests/metrics-server.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const API_SERVICE = 'apiservice/v1beta1.metrics.k8s.io';
const DEPLOYMENT = 'deployment/metrics-server -n kube-system';
const STALE =
  'unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: ' +
  'stale GroupVersion discovery: metrics.k8s.io/v1beta1';

let lab: LabDriver;

function open(id: string, generation?: number): void {
  const lesson = findLesson(id)!;
  lab = new LabDriver();
  lab.openLesson({
    ...lesson,
    topology: { ...lesson.topology, ...(generation && { generation }) },
  });
}

function run(line: string): string {
  const output = lab.run(`$ ${line}`).filter((one) => !one.startsWith('… '));
  return output.map((one) => one.trimEnd()).join('\n');
}

function install(...flags: string[]): string {
  const encoded = btoa(metricsServerManifestWith(flags));
  return run(`echo ${encoded} | base64 -d | kubectl apply -f -`);
}

function awaitAvailable(): void {
  const waited = run(`kubectl wait --for=condition=Available ${API_SERVICE} --timeout=2m`);
  expect(waited).toContain('condition met');
}

describe('metrics-server behind the aggregation layer', () => {
  beforeAll(() => open('playground/stacked-3-2'));

  it("isn't Ready while it can't verify the kubelets", () => {
    expect(install()).not.toContain('Warning');
    run('sleep 35');
    expect(run(`kubectl get ${API_SERVICE}`)).toContain('False (MissingEndpoints)');
    expect(run(`kubectl logs ${DEPLOYMENT}`)).toContain("doesn't contain any IP SANs");
    expect(run('kubectl top nodes')).toBe('error: Metrics API not available');
  });

  it('answers through every API server as soon as it is available', () => {
    install('--kubelet-insecure-tls');
    awaitAvailable();
    for (let times = 0; times < 3; times++) {
      expect(run('kubectl top node worker-1 --no-headers')).toMatch(
        /^worker-1 +\d+m +1% +412Mi +10%$/,
      );
    }
  });

  it("says that its OpenAPI document isn't modelled", () => {
    expect(run('kubectl explain podmetrics')).toContain('v1beta1 is not modelled in this lab');
  });

  it("reports the memory that a pod allocates, and doesn't autoscale", () => {
    run('kubectl run big --image=polinux/stress -- stress --vm 1 --vm-bytes 150M --vm-hang 0');
    run('kubectl autoscale deployment coredns -n kube-system --min=2 --max=3 --cpu=50%; sleep 40');
    expect(run('kubectl top pods --sort-by=memory --sum').split('\n')).toEqual([
      'NAME    CPU(cores)   MEMORY(bytes)',
      'big     0m           152Mi',
      'web-1   0m           2Mi',
      'web-2   0m           2Mi',
      '        ________     ________',
      '        0m           158Mi',
    ]);
    expect(run('kubectl top pods -A -l component=etcd --containers --no-headers')).toMatch(
      /^(kube-system +etcd-cp-\d +etcd +20m +38Mi\n?){3}$/,
    );
    expect(run('kubectl top pods --field-selector metadata.name=big --no-headers')).toMatch(
      /^big +0m +152Mi$/,
    );
    expect(run('kubectl top pods --field-selector spec.nodeName=worker-1')).toContain(
      '(BadRequest): "spec.nodeName" is not a known field selector: only "metadata.name", ',
    );
    expect(run('kubectl describe hpa -n kube-system')).toContain(
      "the lab doesn't simulate autoscaling on metrics",
    );
  });

  it("passes on the user's identity, which metrics-server authorizes", () => {
    const reviews = 'clusterrolebinding metrics-server-access-reviews';
    expect(run('kubectl top nodes')).toContain('cp-1');
    run(`kubectl delete ${reviews}; sleep 1`);
    expect(run('kubectl top nodes')).toContain('cannot create resource "subjectaccessreviews"');
    expect(run('kubectl top nodes --as=jane --as-group=system:masters')).toContain('cp-1');
    install('--kubelet-insecure-tls');
  });

  it('ignores identity headers from a client without the front proxy certificate', () => {
    const address = run(
      'kubectl get service metrics-server -n kube-system -o jsonpath={..clusterIP}',
    );
    const headers = '-H X-Remote-User:jane -H X-Remote-Group:system:masters';
    const url = `https://${address}/apis/metrics.k8s.io/v1beta1/nodes`;
    expect(run(`sleep 1; ssh cp-1 curl -sk ${headers} ${url}`)).toMatch(
      /system:anonymous.*cannot list/,
    );
  });

  it('fails its discovery check when the network drops the requests', () => {
    const node = run(
      'kubectl get pods -n kube-system -l k8s-app=metrics-server -o jsonpath={..nodeName}',
    );
    const hosts = ['cp-1', 'cp-2', 'cp-3'];
    for (const host of hosts) lab.run(`! cut ${host} ${node}`);
    run('sleep 36');
    expect(run(`kubectl get ${API_SERVICE} -o jsonpath={..message}`)).toMatch(
      /^failing or missing response from https:\/\/10\.[\d.]+:443\/apis.*deadline exceeded$/,
    );
    for (const host of hosts) lab.run(`! mend ${host} ${node}`);
    awaitAvailable();
  });

  it('blocks namespace deletion while it is down, until it is fixed', () => {
    run(`kubectl create namespace old; kubectl scale ${DEPLOYMENT} --replicas=0; sleep 5`);
    expect(run('kubectl api-resources | grep -c metrics')).toBe('0');
    run('kubectl delete namespace old --wait=false; sleep 35');
    expect(run('kubectl get namespace old -o jsonpath={.status.conditions[0].message}')).toBe(
      `Discovery failed for some groups, 1 failing: ${STALE}`,
    );
    const logs = run('kubectl logs -n kube-system -l component=kube-controller-manager --tail=50');
    expect(logs).toContain(`"Deletion of namespace failed" err="${STALE}"`);
    expect(logs).toContain('"failed to discover some groups"');
    run(`kubectl scale ${DEPLOYMENT} --replicas=1`);
    expect(run('kubectl wait --for=delete namespace/old --timeout=3m')).toContain('condition met');
  });
});

it('leaves an APIService inactive while placeholder pods back it', () => {
  open('playground/stacked-1-2');
  run('placeholders all');
  install();
  run('sleep 30');
  expect(run(`kubectl get ${API_SERVICE}`)).toContain('Unknown (Placeholder)');
  expect(run('kubectl api-resources | grep -c metrics')).toBe('0');
  expect(
    run('kubectl create namespace old; kubectl delete namespace old --timeout=20s'),
  ).not.toContain('error');
});

it('only stores an APIService in generation 3', () => {
  open('playground/stacked-1-2', 3);
  expect(install('--kubelet-insecure-tls')).toContain('the lab stores APIService objects');
  expect(run(`kubectl patch ${API_SERVICE} -p '{"spec":{"versionPriority":0}}'`)).toContain(
    'patched',
  );
  run('sleep 10');
  expect(run(`kubectl get ${API_SERVICE}`)).toMatch(/ Unknown +\d+s$/);
  expect(run('kubectl get pods -n kube-system')).toMatch(/metrics-server.*(ErrImagePull|BackOff)/);
});
