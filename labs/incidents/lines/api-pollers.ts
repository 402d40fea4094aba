/* Three clients that poll the API for pods. Each is harmless until a cause changes it. */
import { OWN_NODE_ARG } from '../../lessons/kit/manifests/api-clients.ts';
import type { Addition } from '../incident.ts';
import { holds } from './objects.ts';

export const EXPORTER = '-n billing deployment/cost-exporter';
const ROUTER = '-n logging daemonset/log-router';

export const restartExporter = [
  `kubectl rollout restart ${EXPORTER}`,
  `kubectl rollout status ${EXPORTER}`,
].join(' && ');

export function setExporterInterval(interval: string): string {
  const patch = JSON.stringify({ data: { INTERVAL: interval } });
  return `kubectl -n billing patch configmap cost-exporter -p '${patch}'`;
}

/** Exits with 0 if a running client lists more than one node's pods every few seconds. */
export const isPollingFast =
  'for host in worker-1 worker-2; do ssh $host ps aux; done | grep -v spec.nodeName= | ' +
  `grep -E 'node-agent .*interval[= ]([0-9]([.][0-9]+)?s|[0-9]{1,4}ms)'`;

function create(kind: string, metadata: object, spec: object): string {
  const apiVersion = kind === 'Job' ? 'batch/v1' : 'apps/v1';
  return `echo '${JSON.stringify({ apiVersion, kind, metadata, spec })}' | kubectl create -f -`;
}

function podSpec(serviceAccountName: string, container: object): object {
  const image = 'registry.example.com/node-agent:2.0';
  return { serviceAccountName, containers: [{ name: 'collector', image, ...container }] };
}

function createWorkload(kind: string, namespace: string, name: string, container: object): string {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: podSpec(name, container) };
  return create(kind, { name, namespace }, { selector: { matchLabels: labels }, template });
}

/** A Job that runs as CI's own ServiceAccount. */
export function startPipeline(number: number, interval: string): string {
  const annotations = { 'ci.example.com/status': 'running' };
  const args = [`--interval=${interval}`, '--concurrency=32'];
  const template = { spec: { ...podSpec('deployer', { args }), restartPolicy: 'Never' } };
  return create('Job', { name: `pipeline-${number}`, namespace: 'ci', annotations }, { template });
}

/**
 * They need the ServiceAccount `ci/deployer` and the FlowSchema `automation`. `log-router` sends
 * many cheap requests at another priority level. All three get new pods after the cause, so that
 * the youngest pod doesn't give it away.
 */
export const pollers: Omit<Addition, 'fromCauseCount'> = {
  setup: [
    'kubectl create namespace billing && kubectl -n billing create serviceaccount cost-exporter',
    'kubectl create namespace logging && kubectl -n logging create serviceaccount log-router',
    'kubectl create clusterrole pod-lister --verb=list --resource=pods',
    'kubectl create clusterrolebinding pod-lister --clusterrole=pod-lister ' +
      '--serviceaccount=ci:deployer --serviceaccount=billing:cost-exporter ' +
      '--serviceaccount=logging:log-router',
    `kubectl patch flowschema automation --type=json -p '[{"op": "add", ` +
      '"path": "/spec/rules/0/subjects/-", "value": {"kind": "ServiceAccount", ' +
      `"serviceAccount": {"namespace": "billing", "name": "*"}}}]'`,
    'kubectl -n billing create configmap cost-exporter --from-literal=INTERVAL=2m',
    createWorkload('Deployment', 'billing', 'cost-exporter', {
      args: ['--interval=$(INTERVAL)', '--concurrency=32'],
      envFrom: [{ configMapRef: { name: 'cost-exporter' } }],
    }),
    createWorkload('DaemonSet', 'logging', 'log-router', {
      args: ['--interval=1s', OWN_NODE_ARG],
      env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
    }),
    `kubectl rollout status ${EXPORTER} && kubectl rollout status ${ROUTER}`,
  ],
  inject: [
    {
      run: `${restartExporter} && kubectl rollout restart ${ROUTER}`,
      note: 'A routine redeployment restarts `cost-exporter` and `log-router`.',
    },
    { run: startPipeline(4173, '1m'), note: 'Pipeline 4173 starts. It’s harmless.' },
  ],
  expectations: [
    {
      run: `kubectl logs ${EXPORTER} | grep -E 'Listed pods.* count=[0-9]{2}'`,
      otherwise: '`cost-exporter` has no pod whose log shows a list of the whole cluster’s pods.',
    },
    {
      run: holds(ROUTER, '.status.numberReady >= 2'),
      otherwise: 'DaemonSet `log-router` is missing, or reports fewer than two ready pods.',
    },
    {
      run: holds('-n ci job pipeline-4173', '.spec.suspend != true'),
      otherwise: 'Pipeline 4173 was still running, and its Job is gone or suspended. Rewind.',
    },
  ],
};
