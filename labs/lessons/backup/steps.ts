import { solutionOf } from '../kit/checklists/steps.ts';
import { findPod, withoutConfigMap } from '../kit/checks/api-objects.ts';
import { findLostSite } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, fileExists, keyExists, off } from '../kit/starts/starts.ts';
import {
  advising,
  anyOf,
  briefly,
  condition,
  declareLab,
  exists,
  goal,
  gone,
  look,
  once,
  output,
  powerTask,
  ran,
  request,
  shown,
  toHost,
  toPod,
  typed,
  waitUntil,
  type RunCheck,
  type Step,
  type Task,
} from '../kit/tasks/index.ts';
import {
  copied,
  dataMoved,
  hasIsolatedMember,
  hasSnapshot,
  isApiBack,
  isBumped,
  isRestored,
  lookFor,
  NODES,
  restoredOn,
  SNAPSHOT,
  startedOn,
  stoppedOn,
} from './restore.ts';
import { checkYourTurn } from './your-turn.ts';

const CONFIG_MAP = 'configmaps/customers';
const POD = 'pods/web-2';
const VISIT = 'curl worker-2';

const theSnapshot = {
  on: 'cp-1',
  about: [/ (\.\/|\/root\/)?backup\.db( |$)/, 'The later steps need it in `/root/backup.db`.'],
} as const;

const linesOf = ({ tasks }: Step): string => tasks.flatMap(solutionOf).join('; ');

function toWeb2(outcome: 'answered' | 'fails', otherwise?: string): RunCheck {
  const result = { outcome, ...(otherwise !== undefined && { otherwise }) };
  return anyOf(
    request({ to: toHost('worker-2', 80), ...result }),
    request({ to: toPod(POD, '`web-2`'), ...result }),
  );
}

const snapshot: Step = {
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
    },
  ],
  done: 'the snapshot has every API object.',
};

const saved = fileExists('cp-1', SNAPSHOT, linesOf(snapshot));
const needsSnapshot = condition('a snapshot in `backup.db` on `cp-1`', hasSnapshot);
const hasCustomers = keyExists(
  '/registry/configmaps/default/customers',
  'kubectl create configmap customers',
);
const withoutPod = ensure((view) => !findPod(view, 'web-2'), 'kubectl delete pod web-2');

const accident: Step = {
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

const PEERS = 'cp-1=https://10.0.0.21:2380,cp-2=https://10.0.0.22:2380,cp-3=https://10.0.0.23:2380';
const STOP = "'mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/'";
const START = "'mv off/*.yaml /etc/kubernetes/manifests/'";
const AWAIT_EXIT = `'while pgrep -x "etcd|kube-apiserver" >/dev/null; do sleep 2; done'`;
/** Also works if the host rebooted during the outage, after which its kubelet stops no pods. */
const STOP_IN_OUTAGE =
  'systemctl stop kubelet; mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/; ' +
  'while pkill -f "^(etcd|kube-(apiserver|controller-manager|scheduler)) "; do sleep 5; done; ' +
  'systemctl start kubelet';
const BUMP = '--bump-revision 1000000000 --mark-compacted ';
const CUSTOMERS = 'kubectl get configmap customers';
const breaks = /^cp-\d\/(etcd|kube-)/;

const onAll = (command: string): string => `for n in 1 2 3; do ssh cp-$n ${command}; done`;

function restore(n: string, flags = ''): string {
  return (
    `etcdutl snapshot restore backup.db ${flags}--data-dir /var/lib/etcd --name cp-${n} ` +
    `--initial-advertise-peer-urls https://10.0.0.2${n}:2380 --initial-cluster-token restored ` +
    `--initial-cluster ${PEERS}`
  );
}

/** Keeps each old data directory, as one would on a real cluster. */
const restoreAll = (flags?: string): string =>
  onAll(`"mv /var/lib/etcd etcd-$(date +%s); ${restore('$n', flags)}"`);

const stopAll: Task = {
  id: 'stop',
  text: 'Stop the control plane on all three nodes, and wait until it has exited.',
  hint: 'Move the manifests to `off/` on each. A `for` loop saves typing.',
  command: onAll(STOP),
  waitSeconds: 30,
  solution: [onAll(STOP), onAll(AWAIT_EXIT)],
  check: stoppedOn(NODES),
};

const afterAccident = {
  starts: [saved, withoutConfigMap('customers')],
  needs: [needsSnapshot, briefly(gone(CONFIG_MAP))],
};

const oneAlone: Step = {
  id: 'one-alone',
  title: 'Restore one member',
  highlight: ['cp-1/etcd'],
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  ...afterAccident,
  breaks: /^cp-1\/(etcd|kube-)/,
  essentialAction: 'snapshot restore',
  predictsReversal: true,
  tasks: [
    {
      id: 'stop',
      ...shown('Stop the control plane on `cp-1`, and let it exit', `ssh cp-1 ${STOP}`),
      hint: 'The API server takes about 30 seconds to exit.',
      waitSeconds: 30,
      solution: [`ssh cp-1 ${STOP}`, `ssh cp-1 ${AWAIT_EXIT}`],
      check: stoppedOn(['cp-1']),
    },
    {
      id: 'move',
      text: 'Move its data directory, `/var/lib/etcd`, out of the way.',
      hint: 'Rename it, so that you have a way back.',
      command: 'ssh cp-1 mv /var/lib/etcd etcd-$(date +%s)',
      check: dataMoved,
      isOptional: true,
    },
    {
      id: 'restore',
      ...shown('Restore', `ssh cp-1 ${restore('1')}`),
      hint: 'Select the command to put it in the terminal.',
      marks: ['restored snapshot'],
      check: restoredOn(['cp-1']),
    },
    {
      id: 'start',
      text: 'Move the manifests back, then look for `customers`.',
      hint: 'They’re in `off/` on `cp-1`. Once etcd has started, use `kubectl get configmap`.',
      command: `ssh cp-1 ${START}; ${CUSTOMERS}`,
      fails: 'not found',
      waitSeconds: 30,
      solution: [`ssh cp-1 ${START}`, 'sleep 30', CUSTOMERS],
      marks: ['"customers" not found'],
      isKeyMoment: true,
      check: [
        startedOn(['cp-1']),
        lookFor(CONFIG_MAP),
        waitUntil(({ scene }) => hasIsolatedMember(scene)),
      ],
    },
  ],
  done: 'the other two members kept their own data, so `customers` is still missing.',
};

const all: Step = {
  id: 'all',
  title: 'Restore all members',
  highlight: ['etcd'],
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  ...afterAccident,
  breaks,
  essentialAction: 'snapshot restore',
  tasks: [
    {
      id: 'copy',
      ...shown(
        'Copy the snapshot',
        "for n in 2 3; do ssh cp-1 cat backup.db | ssh cp-$n 'cat > backup.db'; done",
      ),
      hint: 'Every member must start from the same file.',
      check: copied,
      isOptional: true,
    },
    stopAll,
    {
      id: 'restore',
      ...shown('Restore each member', restoreAll()),
      hint: 'It’s the same restore, with each node’s own name and peer URL.',
      marks: ['restored snapshot'],
      isKeyMoment: true,
      check: restoredOn(NODES),
    },
    {
      id: 'start',
      text: 'Start all three, and look for `customers` once the API is back.',
      hint: 'Move the manifests back from `off/` on each node.',
      command: `${onAll(START)}; ${CUSTOMERS}`,
      waitSeconds: 30,
      solution: [onAll(START), `sleep 60; ${CUSTOMERS}`],
      marks: ['customers'],
      check: [
        startedOn(NODES),
        once(
          isApiBack,
          'The API isn’t back yet.',
          look(CONFIG_MAP, { what: '`customers`', shows: /customers/ }),
        ),
        waitUntil(isRestored),
      ],
    },
  ],
  done: '`customers` is back.',
};

const RECOVERY = `${linesOf(accident)}; ${linesOf(all)}`;
const isWeb2Running = ({ scene }: LabView): boolean => findLostSite(scene) === undefined;
const needsRestore = briefly(condition('all three members restored', isRestored));
/**
 * Requires the pod that the restored etcd doesn't know about to be running still. If a kubelet
 * restart has stopped that pod, the accident and the restore are repeated.
 */
const outlived = ensure((view) => isRestored(view) && isWeb2Running(view), RECOVERY);

export const lab = declareLab({
  id: 'backup',
  title: 'Restore a cluster',
  summary:
    'Take an etcd snapshot, delete an object, and restore first one member, then all ' +
    'three. Then check on a pod that is newer than the snapshot.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    snapshot,
    accident,
    oneAlone,
    all,
    {
      id: 'forgotten',
      title: 'Check on web-2',
      isDiagramSpoiler: true,
      highlight: ['worker-2'],
      focus: ['kube-apiserver', 'etcd', 'haproxy', 'kubelet', 'pods'],
      starts: [saved, outlived],
      needs: [needsRestore, condition('`worker-2` as the restore left it', isWeb2Running)],
      essentialAction: 'curl',
      tasks: [
        {
          id: 'list',
          text: 'Check whether the API lists `web-2`.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          prints: 'web-1',
          marks: ['web-1'],
          check: lookFor(POD),
        },
        {
          id: 'request',
          text: 'Check whether it serves requests.',
          hint: 'Use `curl` with its node’s name.',
          command: VISIT,
          prints: 'Hello from worker-2',
          marks: ['Hello from worker-2'],
          isKeyMoment: true,
          check: toWeb2('answered'),
        },
      ],
      done: '`web-2` isn’t in the API, but it still serves requests.',
    },
    {
      id: 'noticed',
      title: 'Restore with a revision bump',
      highlight: ['worker-2'],
      focus: ['kube-apiserver', 'etcd', 'haproxy', 'kubelet', 'pods'],
      starts: [saved, ensure(isRestored, RECOVERY)],
      needs: [needsSnapshot, needsRestore],
      breaks,
      essentialAction: '--bump-revision',
      tasks: [
        stopAll,
        {
          id: 'restore',
          text: 'Restore each member again, with both flags.',
          hint: 'The up arrow brings back your loop. Add the flags after `backup.db`.',
          command: restoreAll(BUMP),
          marks: ['restored snapshot'],
          check: restoredOn(NODES, { needsBump: true }),
        },
        {
          id: 'start',
          text: 'Start all three.',
          hint: 'Move the manifests back from `off/` on each node.',
          ...typed(onAll(START), 60),
          waitSeconds: 30,
          check: [startedOn(NODES), waitUntil(({ scene }) => isBumped(scene))],
        },
        {
          id: 'request',
          text: 'Give the kubelets time to reconnect, then check on `web-2`.',
          hint: 'Use `curl` with its node’s name.',
          command: VISIT,
          fails: 'Failed to connect',
          waitSeconds: 60,
          solution: ['sleep 60', VISIT],
          marks: ['Failed to connect'],
          isKeyMoment: true,
          check: once(
            (view) => !isWeb2Running(view),
            'That was too soon. Its kubelet can take two minutes to reconnect.',
            toWeb2('fails'),
          ),
        },
      ],
      done: 'the kubelet listed its pods again and stopped the one that isn’t in the API.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Recover from losing two nodes',
      isUnguided: true,
      highlight: ['cp-1/etcd'],
      starts: [saved, hasCustomers, off('cp-2'), off('cp-3')],
      needs: [exists(CONFIG_MAP)],
      breaks: /^cp-\d/,
      essentialAction: 'snapshot restore',
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['cp-2', 'cp-3'], 'Power off `cp-2` and `cp-3`, and leave them off.'),
        },
        {
          id: 'recover',
          text:
            'Get the API working on `cp-1` alone, with its latest data, and with no kubelet ' +
            'missing changes.',
          hint: 'A restore creates a new cluster. What decides how many members it has?',
          waitSeconds: 30,
          moreHints: [
            'Take a new snapshot before you stop etcd, and list only `cp-1` in ' +
              '`--initial-cluster`.',
            'Stop the control plane, move the data directory aside, and restore the new ' +
              'snapshot with `--initial-cluster cp-1=https://10.0.0.21:2380` and a revision ' +
              'bump. Then start it again.',
          ],
          solution: [
            // After a failed restore the member may not answer, so fall back to its database file.
            "ssh cp-1 'timeout 20 etcdctl snapshot save survivor.db || " +
              "cp /var/lib/etcd/member/snap/db survivor.db'",
            `ssh cp-1 '${STOP_IN_OUTAGE}; mv /var/lib/etcd etcd-$(date +%s)'`,
            'ssh cp-1 etcdutl snapshot restore survivor.db --skip-hash-check --bump-revision ' +
              '2000000000 --mark-compacted --data-dir /var/lib/etcd --name cp-1 ' +
              '--initial-cluster ' +
              'cp-1=https://10.0.0.21:2380 --initial-advertise-peer-urls https://10.0.0.21:2380',
            "ssh cp-1 'mv off/*.yaml /etc/kubernetes/manifests/'",
            'sleep 60; kubectl get configmap customers',
          ],
          check: goal(checkYourTurn),
        },
      ],
      done: '`cp-1` is a one-member cluster with your data, ready for new nodes to join.',
    },
  ],
});

export const { words } = lab;
