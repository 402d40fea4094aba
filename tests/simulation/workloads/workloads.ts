import {
  daemonSetKind,
  deploymentKind,
  podDisruptionBudgetKind,
  serviceKind,
  type DaemonSet,
  type Deployment,
  type Kind,
  type KubeObject,
  type PodDisruptionBudget,
  type Service,
} from '../../../labs/cluster/api/index.ts';
import { restConfigOf } from '../../../labs/cluster/client/rest/kubeconfig.ts';
import { ResourceClient } from '../../../labs/cluster/client/rest/resource.ts';
import { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { SECOND, type Process } from '../../../labs/cluster/kernel/index.ts';
import { machineOf } from '../../../labs/cluster/machine/index.ts';

const TIMEOUT_US = 4 * SECOND;

/** A connection to one API server or to the load balancer. */
export class ServerClient {
  readonly client: RestClient;

  constructor(process: Process, via: string, userAgent: string) {
    const server = `https://${via}:6443`;
    const config = restConfigOf(machineOf(process), '/root/.kube/config', userAgent, { server });
    if (typeof config === 'string') throw new Error(config);
    this.client = new RestClient(process, config);
  }

  of<T extends KubeObject>(kind: Kind<T>): ResourceClient<T> {
    return new ResourceClient(this.client, kind, 'default', TIMEOUT_US);
  }
}

const template = (app: string) => ({
  metadata: { labels: { app } },
  spec: {
    terminationGracePeriodSeconds: 2,
    containers: [{ name: 'web', image: 'nginx', env: [{ name: 'VERSION', value: '1' }] }],
  },
});

export function makeDeployment(name: string, replicas: number): Deployment {
  const selector = { matchLabels: { app: name } };
  const spec = { replicas, selector, template: template(name) };
  return { apiVersion: 'apps/v1', kind: deploymentKind.kind, metadata: { name }, spec };
}

export function makeDaemonSet(name: string): DaemonSet {
  const spec = { selector: { matchLabels: { app: name } }, template: template(name) };
  return { apiVersion: 'apps/v1', kind: daemonSetKind.kind, metadata: { name }, spec };
}

export function makeService(
  name: string,
  app: string,
  asked: { readonly clusterIP?: string; readonly nodePort?: number } = {},
): Service {
  const { clusterIP, nodePort } = asked;
  const spec = {
    selector: { app },
    ports: [{ port: 80, ...(nodePort && { nodePort }) }],
    ...(nodePort && { type: 'NodePort' as const }),
    ...(clusterIP && { clusterIP }),
  };
  return { apiVersion: 'v1', kind: serviceKind.kind, metadata: { name }, spec };
}

export function makeBudget(app: string, maxUnavailable: number): PodDisruptionBudget {
  return {
    apiVersion: 'policy/v1',
    kind: podDisruptionBudgetKind.kind,
    metadata: { name: app },
    spec: { maxUnavailable, selector: { matchLabels: { app } } },
  };
}
