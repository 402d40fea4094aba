/* The checks of the guided steps that take more than one line. */
import type { Pod } from '../../cluster/api/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';
import {
  anyOf,
  exists,
  facts,
  look,
  output,
  provided,
  sent,
  statusOf,
} from '../kit/tasks/index.ts';

export function withoutPod(name: string): Start {
  return ensure(
    (view) => findObject(view, `/registry/pods/default/${name}`) === undefined,
    `kubectl delete pod ${name}`,
  );
}

export const seePodNodes = anyOf(
  look('pods', facts.podNodes),
  look('nodes', { what: 'their pods', shows: /\bshop-/ }),
);

export const listKeys = output({
  by: /etcdctl get /,
  what: 'the keys of your pods',
  shows: /\/registry\/pods\/default\/\w/,
  tip: 'Ask for `/registry/pods/default`, with `--prefix --keys-only`.',
});

export const unscheduledPod = exists<Pod>('pods/test', ({ spec }) =>
  spec.nodeName ? '`test` already has a node. Delete it, and create it again.' : undefined,
);

/** YAML and JSON show that a pod has no node by leaving the field out. */
export const seePending = look('pods/test', {
  what: 'both its status and its node',
  shows: (text) => /\bPending\b/.test(text) && /\bNODE\b|^Node: |\bphase"?: /m.test(text),
  field: /phase.*nodeName|nodeName.*phase/,
  tip: 'List the pods with `-o wide`.',
});

export const deleteWhileManaged = provided(
  ({ scene }) =>
    scene.machines.some((host) => statusOf(host, 'kube-controller-manager') === 'running')
      ? undefined
      : 'Start `kube-controller-manager` first, to see what it does.',
  sent('delete', 'pods/shop-*'),
);
