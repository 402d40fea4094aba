// The TypeScript side of website-crd.yaml. You don't need to change this file.
import { defineKind, type Deployment, type KubeObject } from './kube.ts';

export interface Website extends KubeObject {
  spec: { message: string; replicas: number };
  status?: { readyReplicas?: number; observedGeneration?: number; lastUpdateTime?: string };
}

export const Website = defineKind<Website>('example.com/v1', 'Website', 'websites');

/** The Deployment that a Website should have. Its pods serve the message on port 5678. */
export function deploymentFor({ metadata, spec }: Website): Deployment {
  const { name, namespace = 'default' } = metadata;
  const labels = { app: name };
  const container = { name: 'web', image: 'hashicorp/http-echo', args: [`-text=${spec.message}`] };
  return {
    metadata: { name, namespace, labels },
    spec: {
      replicas: spec.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  };
}
