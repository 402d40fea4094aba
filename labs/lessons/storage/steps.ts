import {
  advising,
  component,
  declareLab,
  exists,
  facts,
  goal,
  gone,
  look,
  powerTask,
  shown,
  typed,
  waitTask,
} from '../kit/tasks/index.ts';
import * as failure from './node-failure.ts';
import * as reclaim from './reclaim.ts';
import * as redis from './redis.ts';
import * as starts from './starts.ts';
import { volumeSteps } from './volume-steps.ts';

const TAINT = 'kubectl taint node worker-1 node.kubernetes.io/out-of-service';
const OLD_DB = '$(crictl ps -q --label io.kubernetes.pod.name=db-0)';
const RETAIN =
  "kubectl patch pv $(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}') " +
  `-p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`;
const RESERVE = `-p '{"spec":{"claimRef":{"namespace":"default","name":"data-db-0","uid":null}}}'`;

export const lab = declareLab({
  id: 'storage',
  title: 'Keep data through pod and node failures',
  summary:
    'Give Redis a PersistentVolume, run it as a StatefulSet, then fail its node and recover it.',
  minutes: 60,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    ...volumeSteps,
    {
      id: 'unreachable',
      title: 'Lose contact with the node',
      view: 'workloads',
      highlight: ['StatefulSet/db', 'Deployment/cache'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: starts.onWorker1('db-0', 'db-1'),
      needs: [exists('statefulsets/db'), failure.dbOnWorker1],
      breaks: /worker-1/,
      essentialAction: 'stop kubelet',
      tasks: [
        {
          id: 'uncordon',
          text: 'Uncordon `worker-2`.',
          hint: 'Use `kubectl uncordon`.',
          command: 'kubectl uncordon worker-2',
          check: failure.uncordoned,
        },
        {
          id: 'stop',
          text: 'Stop the kubelet on `worker-1`.',
          hint: 'It’s a systemd service, so use `systemctl stop` there.',
          command: 'ssh worker-1 systemctl stop kubelet',
          check: component('kubelet', 'stopped', 'worker-1'),
          // Powering the node off leads to the same eviction.
          isOptional: true,
        },
        {
          id: 'wait',
          ...waitTask(
            'Wait about six minutes for the eviction.',
            360,
            'You can skip ahead.',
            failure.eviction,
          ),
        },
        {
          id: 'list',
          text: 'List the pods with their nodes.',
          hint: 'Add `-o wide`.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
          marks: ['Terminating', 'Pending'],
          isKeyMoment: true,
          check: look('pods', facts.podNodes),
        },
      ],
      done: 'the StatefulSet’s pods are stuck in `Terminating`, with no replacements.',
    },
    {
      id: 'force-delete',
      title: 'Force-delete a pod',
      view: 'workloads',
      highlight: ['Pod/db-0'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: starts.evicted('db-0'),
      needs: [failure.nodeSilent, failure.terminating('db-0')],
      breaks: /worker-1/,
      essentialAction: '--force',
      tasks: [
        {
          id: 'delete',
          text: 'Delete `db-0` with `--force`.',
          hint: 'Read the warning that it prints.',
          ...typed('kubectl delete pod db-0 --force', 15),
          marks: ['force deleted'],
          check: failure.forceDeleted,
        },
        {
          id: 'new-pod',
          text: 'Take an order number from the new `db-0`.',
          hint: 'Use `redis-cli incr orders` again.',
          command: starts.TAKE_ORDER,
          prints: '3',
          marks: ['3'],
          check: advising((view) => failure.awaitMove(view, 'db-0'), redis.takesOrder),
          isAdded: true,
        },
        {
          id: 'old-container',
          ...shown(
            'Ask the old one too, as a connected client would',
            `ssh worker-1 'crictl exec ${OLD_DB} redis-cli incr orders'`,
          ),
          isSpoiler: true,
          answersPrediction: true,
          hint: '`crictl` talks to the container runtime, so it works without the kubelet.',
          prints: '3',
          marks: ['3'],
          isKeyMoment: true,
          check: failure.askedOldContainer,
          isAdded: true,
        },
      ],
      done: '`db-0` was replaced without waiting for its old container to stop.',
    },
    {
      id: 'out-of-service',
      title: 'Recover safely',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: starts.evicted('db-1'),
      needs: [failure.terminating('db-1')],
      breaks: /worker-1/,
      essentialAction: 'nodeshutdown',
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['worker-1'], 'Fence `worker-1`, by powering it off in the diagram.'),
          check: failure.fenced,
        },
        {
          id: 'taint',
          ...shown(
            'Add the taint, and watch `db-1`',
            `${TAINT}=nodeshutdown:NoExecute --overwrite`,
            45,
          ),
          hint: 'The control plane looks for such pods every 20 seconds.',
          waitSeconds: 20,
          marks: [],
          isKeyMoment: true,
          check: failure.tainted,
        },
        {
          id: 'on',
          ...powerTask('on', ['worker-1'], 'The node is repaired. Power it on.'),
          isAdded: true,
        },
        {
          id: 'untaint',
          text: 'Remove the taint.',
          hint: 'Repeat the command with only the taint’s key, and a `-` after it.',
          ...typed(`${TAINT}-`, 15),
          check: failure.untainted,
          isAdded: true,
        },
      ],
      done: '`db-1` moved to `worker-2` once the old one couldn’t write any more.',
    },
    {
      id: 'reclaim',
      title: 'Delete the claims',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: starts.reclaim,
      needs: [reclaim.ordersSaved],
      essentialAction: 'Retain',
      tasks: [
        {
          id: 'retain',
          ...shown('Retain the volume of `db-0`', RETAIN),
          hint: 'The inner command finds the volume’s name.',
          check: reclaim.retained,
        },
        {
          id: 'delete-set',
          text: 'Delete the StatefulSet, then list the claims.',
          hint: 'It’s called `db`. Claims are `pvc` for short.',
          command: 'kubectl delete statefulset db; kubectl get pvc',
          prints: 'data-db-1',
          marks: ['data-db-0    Bound', 'data-db-1    Bound'],
          check: [gone('statefulsets/db'), look(reclaim.DB_CLAIMS)],
          isOptional: true,
        },
        {
          id: 'delete-claims',
          text: 'Delete both `db` claims.',
          isSpoiler: true,
          hint: 'They have the label `app=db`.',
          ...typed('kubectl delete pvc -l app=db', 10),
          marks: [],
          check: reclaim.claimsDeleted,
        },
        {
          id: 'volumes',
          text: 'See which volumes are left.',
          isSpoiler: true,
          hint: 'List the `pv`.',
          command: 'kubectl get pv',
          prints: 'Released',
          marks: ['Retain', 'Released'],
          isKeyMoment: true,
          check: reclaim.volumesLeft,
        },
      ],
      done: 'the retained volume is `Released`, and its data is still there.',
    },
    {
      id: 'your-turn',
      title: 'Restore the database',
      isUnguided: true,
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      starts: starts.yourTurn,
      needs: [reclaim.ordersRetained],
      essentialAction: 'claimRef',
      tasks: [
        {
          id: 'restore',
          text: 'Get the StatefulSet `db` running, with `db-0` on its old, retained volume.',
          hint: 'Look at `spec.claimRef` on the volume. Which claim does it refer to?',
          moreHints: [
            'Make the volume available to a new `data-db-0` before that claim exists. ' +
              'Otherwise the provisioner gives the claim an empty volume.',
            'Remove the `uid` from its `claimRef`, with `kubectl edit` or `kubectl patch`.',
          ],
          solution: [
            'dirs=$(grep -rl orders /srv/nfs | grep data-db-0 | cut -d/ -f4)',
            'pv=$(kubectl get pv -o custom-columns=:metadata.name,:spec.nfs.path | grep ' +
              '-F "$dirs" | ' +
              "awk '{print $1; exit}')",
            `kubectl patch pv $pv ${RESERVE}`,
            'kubectl apply -f db.yaml; kubectl rollout status statefulset db --timeout=2m',
            'kubectl exec db-0 -- redis-cli get orders',
          ],
          check: goal(reclaim.checkRestored),
        },
      ],
      done: '`db-0` is back on its old volume.',
    },
  ],
});

export const { words } = lab;
