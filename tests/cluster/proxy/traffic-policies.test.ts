import { beforeAll, expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const lab = new LabDriver();
const $ = (line: string): string => lab.run(`$ ${line}`).join('\n');
const outcomes: Record<string, string> = { 0: 'answered', 7: 'refused', 28: 'dropped' };

function curlOutcome(address: string, from?: string): string | undefined {
  const curl = `${from ? `ssh ${from} ` : ''}curl -s -o /dev/null -m 2 ${address}`;
  return outcomes[$(`${curl}; echo $?`).split('\n')[0]!];
}

function change(spec: object): void {
  expect($(`kubectl patch svc web -p '${JSON.stringify({ spec })}'; sleep 2`)).toContain('patched');
}

// The Service's only pod is on worker-1.
beforeAll(() => {
  lab.run('! open proxy');
  const on = (nodeName: string): string =>
    `--overrides='${JSON.stringify({ spec: { nodeName } })}'`;
  $(`kubectl run web --image=nginx ${on('worker-1')}`);
  $(`kubectl run box --image=busybox ${on('worker-2')} -- sleep 999`);
  $('kubectl expose pod web --port=80 --type=NodePort; sleep 15');
  $("ip=$(kubectl get service web -o jsonpath='{.spec.clusterIP}')");
  $("port=$(kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}')");
  $("far=$(kubectl get pod box -o jsonpath='{.status.hostIP}')");
});

test('a node reaches a Service at localhost and at an external IP', () => {
  change({ externalIPs: ['192.0.2.1'] });
  expect(curlOutcome('localhost:$port', 'worker-2')).toBe('answered');
  expect(curlOutcome('192.0.2.1', 'worker-2')).toBe('answered');
});

test('externalTrafficPolicy: Local drops external traffic on a node with no pod', () => {
  change({ externalTrafficPolicy: 'Local', internalTrafficPolicy: 'Cluster' });
  expect(curlOutcome('worker-1:$port')).toBe('answered');
  expect(curlOutcome('worker-2:$port')).toBe('dropped');
  expect(curlOutcome('$far:$port', 'worker-2')).toBe('answered');
  expect(curlOutcome('$ip', 'worker-2')).toBe('answered');
  expect($('kubectl exec box -- wget -qO- -T 2 $far:$port')).toContain('Welcome');
});

test('internalTrafficPolicy: Local affects the cluster IP, but not the node port', () => {
  change({ externalTrafficPolicy: 'Cluster', internalTrafficPolicy: 'Local' });
  expect(curlOutcome('$ip', 'worker-1')).toBe('answered');
  expect(curlOutcome('$ip', 'worker-2')).toBe('dropped');
  expect(curlOutcome('worker-2:$port')).toBe('answered');
});

test('a Service that becomes a ClusterIP gives up its node port', () => {
  change({ type: 'ClusterIP' });
  expect(curlOutcome('worker-1:$port')).toBe('refused');
});
