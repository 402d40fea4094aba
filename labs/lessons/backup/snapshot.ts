/* The steps that take a snapshot, and then make the cluster differ from it. */
import { solutionOf } from '../kit/checklists/steps.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { ensure, fileExists, keyExists } from '../kit/starts/starts.ts';
import {
  advising,
  anyOf,
  briefly,
  condition,
  exists,
  gone,
  output,
  ran,
  request,
  shown,
  toHost,
  toPod,
  typed,
  type RunCheck,
  type Step,
} from '../kit/tasks/index.ts';
import { hasSnapshot, SNAPSHOT } from './restore.ts';

export const CONFIG_MAP = 'configmaps/customers';
export const POD = 'pods/web-2';
export const VISIT = 'curl worker-2';

const theSnapshot = {
  on: 'cp-1',
  about: [/ (\.\/|\/root\/)?backup\.db( |$)/, 'The later steps need it in `/root/backup.db`.'],
} as const;

export const linesOf = ({ tasks }: Step): string => tasks.flatMap(solutionOf).join('; ');

export function toWeb2(outcome: 'answered' | 'fails', otherwise?: string): RunCheck {
  const result = { outcome, ...(otherwise !== undefined && { otherwise }) };
  return anyOf(
    request({ to: toHost('worker-2', 80), ...result }),
    request({ to: toPod(POD, '`web-2`'), ...result }),
  );
}

export const snapshot: Step = {
  id: 'snapshot',
  title: 'Take a snapshot',
  highlight: ['cp-1/etcd'],
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  essentialAction: 'snapshot save',
  tasks: [
    {
      id: 'create',
      text: 'Create a ConfigMap `customers`, to lose later.',
      hint: 'Use `kubectl create configmap`. It needs no data.',
      command: 'kubectl create configmap customers',
      check: exists(CONFIG_MAP),
    },
    {
      id: 'delete',
      text: 'Delete the pod `web-2`, so that it won’t be in the snapshot.',
      hint: 'Use `kubectl delete pod`.',
      command: 'kubectl delete pod web-2',
      check: gone(POD),
    },
    {
      id: 'save',
      ...shown('Save a snapshot', 'ssh cp-1 etcdctl snapshot save backup.db'),
      hint: 'The file is written on the host where `etcdctl` runs.',
      prints: 'Snapshot saved',
      check: advising(
        (view) =>
          hasSnapshot(view) ? 'That snapshot was too early. Save another one now.' : undefined,
        ran({ by: /etcdctl snapshot save /, ...theSnapshot }),
      ),
    },
    {
      id: 'inspect',
      ...shown('Inspect it', 'ssh cp-1 etcdutl snapshot status backup.db -w table'),
      hint: 'That’s `etcdutl`, with a “u”.',
      prints: 'TOTAL KEYS',
      marks: ['TOTAL KEYS'],
      isKeyMoment: true,
      check: output({
        by: /etcd[cu]tl .*snapshot status/,
        ...theSnapshot,
        what: 'the snapshot’s status',
        shows: /TOTAL KEYS|totalKey|"Keys"|^[\da-f]+, \d+, /m,
        tip: 'Use `etcdutl`, with a “u”.',
      }),
      isAdded: true,
    },
  ],
  done: 'the snapshot has every API object.',
};

export const saved = fileExists('cp-1', SNAPSHOT, linesOf(snapshot));
export const needsSnapshot = condition('a snapshot in `backup.db` on `cp-1`', hasSnapshot);
export const hasCustomers = keyExists(
  '/registry/configmaps/default/customers',
  'kubectl create configmap customers',
);
const withoutPod = ensure((view) => !findPod(view, 'web-2'), 'kubectl delete pod web-2');

export const accident: Step = {
  id: 'accident',
  title: 'Delete an object by accident',
  highlight: ['Pod/web-2'],
  focus: ['kube-apiserver', 'etcd', 'haproxy', 'pods'],
  keyView: 'etcd',
  starts: [saved, hasCustomers, withoutPod],
  needs: [needsSnapshot, briefly(exists(CONFIG_MAP)), briefly(gone(POD))],
  essentialAction: 'delete configmap',
  tasks: [
    {
      id: 'apply',
      text: 'Recreate `web-2` by applying `web.yaml`, which has both pods.',
      hint: '`kubectl apply -f` creates the objects in a manifest.',
      ...typed('kubectl apply -f web.yaml', 15),
      marks: ['pod/web-2 created'],
      check: exists(POD),
    },
    {
      id: 'request',
      text: 'Check that it serves requests, on `worker-2`.',
      hint: 'Use `curl` with the node’s name.',
      command: VISIT,
      prints: 'Hello from worker-2',
      check: toWeb2('answered', 'Once the pod has started, try again.'),
      isAdded: true,
    },
    {
      id: 'delete',
      text: 'Now the accident: delete `customers`.',
      hint: 'Use `kubectl delete configmap`.',
      command: 'kubectl delete configmap customers',
      marks: ['"customers" deleted'],
      isKeyMoment: true,
      check: gone(CONFIG_MAP),
    },
  ],
  done: '`customers` is gone, and `web-2` is newer than the snapshot.',
};
