import { checklistStep, powerTask, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { ChecklistTask, LessonText } from '../kit/definition/steps.ts';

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
const VISIT = 'curl worker-2';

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

const stopAll: ChecklistTask = {
  text: 'Stop the control plane on all three nodes, and wait until it has exited.',
  hint: 'Move the manifests to `off/` on each. A `for` loop saves typing.',
  command: onAll(STOP),
  waitSeconds: 30,
  solution: [onAll(STOP), onAll(AWAIT_EXIT)],
};

export const words: LessonText = {
  id: 'backup',
  title: 'Restore a cluster',
  summary:
    'Take an etcd snapshot, delete an object, and restore first one member, then all ' +
    'three. Then check on a pod that is newer than the snapshot.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'snapshot',
      title: 'Take a snapshot',
      highlight: ['cp-1/etcd'],
      tasks: [
        {
          text: 'Create a ConfigMap `customers`, to lose later.',
          hint: 'Use `kubectl create configmap`. It needs no data.',
          command: 'kubectl create configmap customers',
        },
        {
          text: 'Delete the pod `web-2`, so that it won’t be in the snapshot.',
          hint: 'Use `kubectl delete pod`.',
          command: 'kubectl delete pod web-2',
        },
        {
          ...shown('Save a snapshot', 'ssh cp-1 etcdctl snapshot save backup.db'),
          hint: 'The file is written on the host where `etcdctl` runs.',
          prints: 'Snapshot saved',
        },
        {
          ...shown('Inspect it', 'ssh cp-1 etcdutl snapshot status backup.db -w table'),
          hint: 'That’s `etcdutl`, with a “u”.',
          prints: 'TOTAL KEYS',
        },
      ],
      done: 'the snapshot has every API object.',
    }),
    checklistStep({
      id: 'accident',
      title: 'Delete an object by accident',
      highlight: ['Pod/web-2'],
      tasks: [
        {
          text: 'Recreate `web-2` by applying `web.yaml`, which has both pods.',
          hint: '`kubectl apply -f` creates the objects in a manifest.',
          ...typed('kubectl apply -f web.yaml', 15),
        },
        {
          text: 'Check that it serves requests, on `worker-2`.',
          hint: 'Use `curl` with the node’s name.',
          command: VISIT,
          prints: 'Hello from worker-2',
        },
        {
          text: 'Now the accident: delete `customers`.',
          hint: 'Use `kubectl delete configmap`.',
          command: 'kubectl delete configmap customers',
        },
      ],
      done: '`customers` is gone, and `web-2` is newer than the snapshot.',
    }),
    checklistStep({
      id: 'one-alone',
      title: 'Restore one member',
      highlight: ['cp-1/etcd'],
      tasks: [
        {
          ...shown('Stop the control plane on `cp-1`, and let it exit', `ssh cp-1 ${STOP}`),
          hint: 'The API server takes about 30 seconds to exit.',
          waitSeconds: 30,
          solution: [`ssh cp-1 ${STOP}`, `ssh cp-1 ${AWAIT_EXIT}`],
        },
        {
          text: 'Move its data directory, `/var/lib/etcd`, out of the way.',
          hint: 'Rename it, so that you have a way back.',
          command: 'ssh cp-1 mv /var/lib/etcd etcd-$(date +%s)',
        },
        {
          ...shown('Restore', `ssh cp-1 ${restore('1')}`),
          hint: 'Select the command to put it in the terminal.',
        },
        {
          text: 'Move the manifests back, then look for `customers`.',
          hint: 'They’re in `off/` on `cp-1`. Once etcd has started, use `kubectl get configmap`.',
          command: `ssh cp-1 ${START}; ${CUSTOMERS}`,
          fails: 'not found',
          waitSeconds: 30,
          solution: [`ssh cp-1 ${START}`, 'sleep 30', CUSTOMERS],
        },
      ],
      done: 'the other two members kept their own data, so `customers` is still missing.',
    }),
    checklistStep({
      id: 'all',
      title: 'Restore all members',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown(
            'Copy the snapshot',
            "for n in 2 3; do ssh cp-1 cat backup.db | ssh cp-$n 'cat > backup.db'; done",
          ),
          hint: 'Every member must start from the same file.',
        },
        stopAll,
        {
          ...shown('Restore each member', restoreAll()),
          hint: 'It’s the same restore, with each node’s own name and peer URL.',
        },
        {
          text: 'Start all three, and look for `customers` once the API is back.',
          hint: 'Move the manifests back from `off/` on each node.',
          command: onAll(START),
          waitSeconds: 30,
          solution: [onAll(START), `sleep 60; ${CUSTOMERS}`],
        },
      ],
      done: '`customers` is back.',
    }),
    checklistStep({
      id: 'forgotten',
      title: 'Check on web-2',
      highlight: ['worker-2'],
      tasks: [
        {
          text: 'Check whether the API lists `web-2`.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          prints: 'web-1',
        },
        {
          text: 'Check whether it serves requests.',
          hint: 'Use `curl` with its node’s name.',
          command: VISIT,
          prints: 'Hello from worker-2',
        },
      ],
      done: '`web-2` isn’t in the API, but it still serves requests.',
    }),
    checklistStep({
      id: 'noticed',
      title: 'Restore with a revision bump',
      highlight: ['worker-2'],
      tasks: [
        stopAll,
        {
          text: 'Restore each member again, with both flags.',
          hint: 'The up arrow brings back your loop. Add the flags after `backup.db`.',
          command: restoreAll(BUMP),
        },
        {
          text: 'Start all three.',
          hint: 'Move the manifests back from `off/` on each node.',
          ...typed(onAll(START), 60),
          waitSeconds: 30,
        },
        {
          text: 'Give the kubelets time to reconnect, then check on `web-2`.',
          hint: 'Use `curl` with its node’s name.',
          command: VISIT,
          fails: 'Failed to connect',
          waitSeconds: 60,
          solution: ['sleep 60', VISIT],
        },
      ],
      done: 'the kubelet listed its pods again and stopped the one that isn’t in the API.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Recover from losing two nodes',
      isUnguided: true,
      highlight: ['cp-1/etcd'],
      tasks: [
        powerTask('off', ['cp-2', 'cp-3'], 'Power off `cp-2` and `cp-3`, and leave them off.'),
        {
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
        },
      ],
      done: '`cp-1` is a one-member cluster with your data, ready for new nodes to join.',
    }),
  ],
};
