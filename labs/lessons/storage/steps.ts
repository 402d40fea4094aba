import { checklistStep, powerTask, typed } from '../kit/checklists/steps.ts';
import { shown, waitTask } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const TAINT = 'kubectl taint node worker-1 node.kubernetes.io/out-of-service';
const TAKE_ORDER = 'kubectl exec db-0 -- redis-cli incr orders';
const OLD_DB = '$(crictl ps -q --label io.kubernetes.pod.name=db-0)';
const RETAIN =
  "kubectl patch pv $(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}') " +
  `-p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`;
const RESERVE = `-p '{"spec":{"claimRef":{"namespace":"default","name":"data-db-0","uid":null}}}'`;
const scaleProvisioner = (replicas: number): string =>
  `kubectl scale deployment lab-provisioner -n kube-system --replicas=${replicas}`;

export const words: LessonText = {
  id: 'storage',
  title: 'Keep data through pod and node failures',
  summary:
    'Give Redis a PersistentVolume, run it as a StatefulSet, then fail its node and recover it.',
  minutes: 55,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'no-volume',
      title: 'Restart a container',
      view: 'workloads',
      highlight: ['Pod/scratch'],
      tasks: [
        {
          text: 'Run the image `redis:8` as a pod named `scratch`.',
          hint: 'Use `kubectl run`, with `--image`.',
          ...typed('kubectl run scratch --image=redis:8', 10),
        },
        {
          ...shown('Set a key', 'kubectl exec scratch -- redis-cli set greeting hello'),
          hint: '`redis-cli` is Redis’s client.',
        },
        {
          ...shown(
            'Have Redis save it and exit',
            "kubectl exec scratch -- sh -c 'redis-cli save; kill 1'",
            10,
          ),
          hint: 'Process 1 is the container’s main process.',
        },
        {
          text: 'Once it has restarted, `get` the key.',
          hint:
            'Run `redis-cli get greeting` in the pod. An empty line means that there’s ' +
            'no such key.',
          command: 'kubectl exec scratch -- redis-cli --no-raw get greeting',
          prints: '(nil)',
        },
      ],
      done: 'the new container started without the old one’s files.',
    }),
    checklistStep({
      id: 'pending-claim',
      edition: 2,
      title: 'Create a claim',
      view: 'workloads',
      highlight: ['PersistentVolumeClaim/cache-data'],
      tasks: [
        {
          text: 'Delete the pod `scratch`.',
          hint: 'Use `kubectl delete pod`.',
          command: 'kubectl delete pod scratch',
        },
        {
          text: 'List the StorageClasses, and find the default one.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get storageclasses',
          prints: 'local (default)',
        },
        {
          text: 'Read `claim.yaml`, and apply it.',
          hint: 'Use `cat`, then `kubectl apply -f`.',
          ...typed('kubectl apply -f claim.yaml', 2),
        },
        {
          text: 'Find out from the claim’s events why it has no volume.',
          hint: 'Describe the `pvc`.',
          command: 'kubectl describe pvc cache-data',
          prints: 'WaitForFirstConsumer',
        },
      ],
      done: 'the claim is waiting for a pod.',
    }),
    checklistStep({
      id: 'claim',
      title: 'Claim a volume',
      view: 'workloads',
      highlight: ['PersistentVolumeClaim/cache-data'],
      tasks: [
        {
          text: 'Scale the provisioner to zero.',
          hint: 'Use `kubectl scale deployment`, with `-n kube-system`.',
          ...typed(scaleProvisioner(0), 10),
        },
        {
          text: 'Apply `cache.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          ...typed('kubectl apply -f cache.yaml', 5),
        },
        {
          text: 'Find out what the claim is waiting for now.',
          hint: 'Read its events again.',
          command: 'kubectl events --for pvc/cache-data',
          prints: 'ExternalProvisioning',
        },
        {
          text: 'Get the pod running.',
          hint: 'Bring the provisioner back.',
          ...typed(scaleProvisioner(1), 25),
          waitSeconds: 15,
        },
      ],
      done: 'the provisioner created a volume, and the claim is bound to it.',
    }),
    checklistStep({
      id: 'outlive',
      title: 'Replace the pod, keep the data',
      view: 'workloads',
      highlight: ['Deployment/cache', 'PersistentVolumeClaim/cache-data'],
      tasks: [
        {
          text: 'Set a key in `cache`.',
          hint: 'Use `redis-cli set` again.',
          command: 'kubectl exec deploy/cache -- redis-cli set greeting hello',
        },
        {
          text: 'Delete its pod.',
          hint: 'It has the label `app=cache`.',
          ...typed('kubectl delete pod -l app=cache', 10),
        },
        {
          text: 'Read the key from the replacement.',
          hint: 'Use `redis-cli get`.',
          command: 'kubectl exec deploy/cache -- redis-cli get greeting',
          prints: 'hello',
        },
        {
          text: 'Find out from the PV where the data is.',
          hint: 'Describe the `pv`, and read `Node Affinity` and `Path`.',
          command: 'kubectl describe pv',
          prints: 'in [worker-1]',
        },
      ],
      done: 'the new pod mounted the same volume.',
    }),
    checklistStep({
      id: 'statefulset',
      title: 'Run a StatefulSet',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      tasks: [
        {
          text: 'Apply `db.yaml`, and watch its pods and claims appear.',
          hint: 'Use `kubectl apply -f`.',
          ...typed('kubectl apply -f db.yaml', 25),
        },
        {
          ...shown('Have `db-0` hand out an order number', TAKE_ORDER),
          hint: '`incr` adds one to a counter.',
          prints: '1',
        },
        {
          text: 'Delete that pod.',
          hint: 'Use `kubectl delete pod`.',
          ...typed('kubectl delete pod db-0', 10),
        },
        {
          text: 'Take another order number from its replacement.',
          hint: 'What’s the new pod called?',
          command: TAKE_ORDER,
          prints: '2',
        },
      ],
      done: 'the replacement has the same name and the same claim.',
    }),
    checklistStep({
      id: 'unreachable',
      title: 'Lose contact with the node',
      view: 'workloads',
      highlight: ['StatefulSet/db', 'Deployment/cache'],
      tasks: [
        {
          text: 'Uncordon `worker-2`.',
          hint: 'Use `kubectl uncordon`.',
          command: 'kubectl uncordon worker-2',
        },
        {
          text: 'Stop the kubelet on `worker-1`.',
          hint: 'It’s a systemd service, so use `systemctl stop` there.',
          command: 'ssh worker-1 systemctl stop kubelet',
        },
        waitTask('Wait about six minutes for the eviction.', 360, 'You can skip ahead.'),
        {
          text: 'List the pods with their nodes.',
          hint: 'Add `-o wide`.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
        },
      ],
      done: 'the StatefulSet’s pods are stuck in `Terminating`, with no replacements.',
    }),
    checklistStep({
      id: 'force-delete',
      title: 'Force-delete a pod',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      tasks: [
        {
          text: 'Delete `db-0` with `--force`.',
          hint: 'Read the warning that it prints.',
          ...typed('kubectl delete pod db-0 --force', 15),
        },
        {
          text: 'Take an order number from the new `db-0`.',
          hint: 'Use `redis-cli incr orders` again.',
          command: TAKE_ORDER,
          prints: '3',
        },
        {
          ...shown(
            'Ask the old one too, as a connected client would',
            `ssh worker-1 'crictl exec ${OLD_DB} redis-cli incr orders'`,
          ),
          isSpoiler: true,
          hint: '`crictl` talks to the container runtime, so it works without the kubelet.',
          prints: '3',
        },
      ],
      done: '`db-0` was replaced without waiting for its old container to stop.',
    }),
    checklistStep({
      id: 'out-of-service',
      title: 'Recover safely',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      tasks: [
        powerTask('off', ['worker-1'], 'Fence `worker-1`, by powering it off in the diagram.'),
        {
          ...shown(
            'Add the taint, and watch `db-1`',
            `${TAINT}=nodeshutdown:NoExecute --overwrite`,
            45,
          ),
          hint: 'The control plane looks for such pods every 20 seconds.',
          waitSeconds: 20,
        },
        powerTask('on', ['worker-1'], 'The node is repaired. Power it on.'),
        {
          text: 'Remove the taint.',
          hint: 'Repeat the command with only the taint’s key, and a `-` after it.',
          ...typed(`${TAINT}-`, 15),
        },
      ],
      done: '`db-1` moved to `worker-2` once the old one couldn’t write any more.',
    }),
    checklistStep({
      id: 'reclaim',
      title: 'Delete the claims',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      tasks: [
        {
          ...shown('Retain the volume of `db-0`', RETAIN),
          hint: 'The inner command finds the volume’s name.',
        },
        {
          text: 'Delete the StatefulSet, then list the claims.',
          hint: 'It’s called `db`. Claims are `pvc` for short.',
          command: 'kubectl delete statefulset db; kubectl get pvc',
          prints: 'data-db-1',
        },
        {
          text: 'Delete both `db` claims.',
          isSpoiler: true,
          hint: 'They have the label `app=db`.',
          ...typed('kubectl delete pvc -l app=db', 10),
        },
        {
          text: 'See which volumes are left.',
          isSpoiler: true,
          hint: 'List the `pv`.',
          command: 'kubectl get pv',
          prints: 'Released',
        },
      ],
      done: 'the retained volume is `Released`, and its data is still there.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Restore the database',
      isUnguided: true,
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      tasks: [
        {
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
        },
      ],
      done: '`db-0` is back on its old volume.',
    }),
  ],
};
