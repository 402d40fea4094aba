/* The facts that several chapters ask a reader to look up. */
import type { Node, Pod, Service } from '../../../../cluster/api/index.ts';
import type { Fact } from './looks.ts';

/** A fact that's shown if the output has one of these values of the objects. */
export function valueOf<T>(
  what: string,
  read: (object: T) => string | number | undefined | readonly (string | number | undefined)[],
  more: Partial<Fact> = {},
): Fact {
  const isIn = (text: string, value: string): boolean =>
    new RegExp(`(?<![\\w.-])${value.replace(/[^\w]/g, '\\$&')}(?![\\w-]|\\.\\d)`).test(text);
  return {
    what,
    shows: (text, objects) =>
      objects
        .flatMap((object) => read(object as T))
        .some((value) => value !== undefined && isIn(text, String(value))),
    ...more,
  };
}

const WIDE = 'Add `-o wide`.';

export const nodeStatus: Fact = {
  what: 'the node’s status',
  shows: /\b(Not)?Ready\b/,
  field: /conditions/,
};

export const taints: Fact = valueOf<Node>(
  'the node’s taints',
  ({ spec }) => spec?.taints?.map(({ key }) => key),
  { tip: '`kubectl describe node` has them near the top.' },
);

export const podStatus: Fact = {
  what: 'the status',
  shows: /\b(Running|Pending|Terminating|Succeeded|Failed|Completed|Error|STATUS)\b|BackOff/,
  field: /phase|containerStatuses|conditions/,
};

/** Which node a pod is on, even if it has none yet. */
export const podNodes: Fact = {
  what: 'the nodes',
  shows: /\bNODE\b|^Node: |nodeName|\b(worker|cp)-\d|PodScheduled/m,
  field: /nodeName/,
  tip: 'Add `-o wide` to get the `NODE` column.',
};

export const podIp: Fact = valueOf<Pod>('the IP addresses', ({ status }) => status?.podIP, {
  tip: WIDE,
});

export const age: Fact = {
  what: 'the ages',
  shows: /\bAGE\b|Start Time|[cC]reationTimestamp|startTime| \d+[smhd](\d+[smh])?$/m,
  field: /creationTimestamp|startTime/,
};

export const restarts: Fact = {
  what: 'the number of restarts',
  shows: /RESTARTS|Restart Count|restartCount|\d \(\w+ ago\)/,
  field: /restartCount/,
};

export const desiredReplicas: Fact = {
  what: 'how many replicas it wants',
  shows: /DESIRED|READY|desired|"?replicas"?: /,
  field: /replicas/,
};

export const owner: Fact = {
  what: 'what controls it',
  shows: /Controlled By: +\w|kind"?: "?(Deployment|ReplicaSet)"?,?\s+"?name/,
  field: /ownerReferences/,
  tip: '`kubectl describe` has it near the top.',
};

export const clusterIp: Fact = valueOf<Service>('its cluster IP', ({ spec }) => spec.clusterIP);

export const nodePort: Fact = valueOf<Service>('its node port', ({ spec }) =>
  spec.ports?.map((port) => port.nodePort),
);

export const leaseHolder: Fact = valueOf<{ spec?: { holderIdentity?: string } }>(
  'who holds the Lease',
  ({ spec }) => spec?.holderIdentity,
);

/** One of the object's events, from `describe` or from a list of events. */
export function event(what: string, shows: RegExp): Fact {
  const tip = '`kubectl describe` lists the events at the end.';
  return { what, shows, tip, isEvent: true, formats: ['describe'] };
}
