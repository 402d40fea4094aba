import type { Node, Pod, Taint } from '../../../labs/cluster/api/index.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND } from '../../../labs/cluster/kernel/index.ts';

/** The current time in the `*-rules` tests, in seconds since 1970. */
export const NOW = EPOCH_SECONDS + 10_000;

export function secondsAgo(seconds: number): string {
  return formatRfc3339((NOW - EPOCH_SECONDS - seconds) * SECOND);
}

export interface PodFacts {
  readonly node?: string;
  readonly phase?: string;
  /** Seconds since it became ready, or false if it isn't. */
  readonly ready?: number | false;
  readonly age?: number;
  readonly isTerminating?: boolean;
  readonly metadata?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** A pod that has long been ready on `worker-1`, unless the facts say otherwise. */
export function pod(name: string, facts: PodFacts = {}): Pod {
  const { node = 'worker-1', phase = 'Running', ready = 1_000, age = 1_000 } = facts;
  const condition = {
    type: 'Ready',
    status: ready === false ? 'False' : 'True',
    lastTransitionTime: secondsAgo(ready || 0),
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: name,
      creationTimestamp: secondsAgo(age),
      ...(facts.isTerminating && { deletionTimestamp: secondsAgo(0) }),
      ...facts.metadata,
    },
    spec: { containers: [], ...(node && { nodeName: node }), ...facts.spec },
    status: { phase, podIP: '10.244.1.2', conditions: [condition], ...facts.status },
  } as Pod;
}

export function node(name: string, taints: readonly Taint[] = [], ready = 'True'): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { disk: 'ssd' } },
    spec: { taints: [...taints] },
    status: { conditions: [{ type: 'Ready', status: ready }] },
  } as Node;
}

export function names(objects: readonly (Pod | Node)[]): string[] {
  return objects.map(({ metadata }) => metadata.name!);
}
