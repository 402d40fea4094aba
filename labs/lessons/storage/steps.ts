import type { LessonText } from '../steps.ts';

const FORCE = 'kubectl delete pod db-0 --force';
const TAINT =
  'kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute';
const RETAIN = `kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`;
const RESERVE = `-p '{"spec":{"claimRef":{"namespace":"default","name":"data-db-0","uid":null}}}'`;

export const words: LessonText = {
  id: 'storage',
  title: 'Keep data through pod and node failures',
  summary:
    'Give Redis a PersistentVolume, run it as a StatefulSet, then fail its node and recover it.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'no-volume',
      title: 'Restart a container',
      view: 'workloads',
      highlight: ['Pod/scratch'],
      text: 'Run Redis as the pod `scratch` and save a key. Restart Redis, then read the key.',
      done: 'the new container started without the old one’s files.',
      hints: [
        'Use `kubectl exec` to run `redis-cli` in the pod.',
        'If you kill process 1, the container exits and the kubelet starts a new one.',
        "Run `kubectl exec scratch -- sh -c 'kill 1'`, wait a few seconds, then run " +
          '`kubectl exec scratch -- redis-cli get greeting`.',
      ],
      solution: [
        'kubectl run scratch --image=redis:8; kubectl wait --for=condition=Ready pod/scratch',
        'kubectl exec scratch -- redis-cli set greeting hello',
        "kubectl exec scratch -- sh -c 'kill 1'; sleep 10",
        'kubectl exec scratch -- redis-cli get greeting',
      ],
    },
    {
      id: 'claim',
      title: 'Claim a volume',
      view: 'workloads',
      highlight: ['PersistentVolumeClaim/cache-data'],
      text: 'Apply `claim.yaml` and `cache.yaml`, and get the claim bound.',
      done: 'the provisioner created a volume, and the claim is bound to it.',
      hints: [
        'The claim’s events say what it’s waiting for.',
        'It needs a pod that uses it, and a running provisioner.',
        'Run `kubectl apply -f claim.yaml -f cache.yaml` and ' +
          '`kubectl scale deployment lab-provisioner -n kube-system --replicas=1`.',
      ],
      solution: [
        'kubectl delete pod scratch --ignore-not-found',
        'kubectl apply -f claim.yaml -f cache.yaml',
        'kubectl rollout status deployment cache --timeout=1m; kubectl get pvc,pv',
      ],
    },
    {
      id: 'outlive',
      title: 'Replace the pod, keep the data',
      view: 'workloads',
      highlight: ['Deployment/cache', 'PersistentVolumeClaim/cache-data'],
      text: 'Set a key in `cache`, delete its pod, then read the key from the replacement.',
      done: 'the new pod mounted the same volume.',
      hints: [
        '`kubectl exec deploy/cache` picks the Deployment’s pod for you.',
        'Use `redis-cli set`, `kubectl delete pod -l app=cache`, then `redis-cli get`.',
        'When the new pod is running, run `kubectl exec deploy/cache -- redis-cli get greeting`.',
      ],
      solution: [
        'kubectl exec deploy/cache -- redis-cli set greeting hello',
        'kubectl delete pod -l app=cache; sleep 10',
        'kubectl exec deploy/cache -- redis-cli get greeting',
      ],
    },
    {
      id: 'statefulset',
      title: 'Run a StatefulSet',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      text: 'Apply `db.yaml`, then delete the pod `db-0` and see what replaces it.',
      done: 'the replacement has the same name and the same claim.',
      hints: [
        '`kubectl rollout status statefulset db` waits for both pods.',
        'Compare `kubectl get pods,pvc` before and after you delete the pod.',
        'Run `kubectl apply -f db.yaml`, wait for the pods, then run `kubectl delete pod db-0`.',
      ],
      solution: [
        'kubectl apply -f db.yaml; kubectl rollout status statefulset db --timeout=2m',
        'kubectl exec db-0 -- redis-cli incr orders',
        'kubectl delete pod db-0; sleep 10',
        'kubectl exec db-0 -- redis-cli incr orders',
        'kubectl get pods,pvc -l app=db',
      ],
    },
    {
      id: 'unreachable',
      title: 'Lose contact with the node',
      view: 'workloads',
      highlight: ['StatefulSet/db', 'Deployment/cache'],
      text: 'Uncordon `worker-2`. Stop the kubelet on `worker-1`, and wait for the evictions.',
      done: 'the StatefulSet’s pods are stuck in `Terminating`, with no replacements.',
      hints: [
        'The kubelet is a systemd service on the node.',
        'Eviction starts about six minutes after the last heartbeat.',
        'Run `kubectl uncordon worker-2`, `ssh worker-1 systemctl stop kubelet` and `sleep 370`.',
      ],
      solution: [
        'kubectl uncordon worker-2; ssh worker-1 systemctl stop kubelet',
        "kubectl wait --for=jsonpath='{.metadata.deletionTimestamp}' pod/db-0 --timeout=10m",
        'sleep 5; kubectl get pods -o wide',
      ],
    },
    {
      id: 'force-delete',
      title: 'Force-delete a pod',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      text: 'Force-delete `db-0`. When it’s replaced, look for its old container on `worker-1`.',
      done: '`db-0` was replaced without waiting for its old container to stop.',
      hints: [
        '`kubectl delete` has a flag that doesn’t wait for the kubelet.',
        '`crictl` talks to the container runtime, so it works without the kubelet.',
        `Run \`${FORCE}\`, then \`ssh worker-1 crictl ps\`.`,
      ],
      solution: [`${FORCE}; sleep 15`, 'ssh worker-1 crictl ps --name redis'],
    },
    {
      id: 'out-of-service',
      title: 'Recover safely',
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      text: 'Power off `worker-1`, then mark it out of service so that `db-1` is replaced.',
      done: '`db-1` runs on `worker-2`, and the old one can’t write any more.',
      hints: [
        'First make sure that nothing on the node is running.',
        'The taint’s key is `node.kubernetes.io/out-of-service`.',
        `Run \`ssh worker-1 poweroff\`, then \`${TAINT}\`.`,
      ],
      solution: [
        { kind: 'power-off', machine: 'worker-1' },
        `${TAINT} --overwrite`,
        'kubectl rollout status statefulset db --timeout=2m',
      ],
    },
    {
      id: 'reclaim',
      title: 'Delete the claims',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      text: 'Set the volume of `data-db-0` to `Retain`. Delete the StatefulSet and its claims.',
      done: 'the retained volume is `Released`, and its data is still there.',
      hints: [
        'The field is `spec.persistentVolumeReclaimPolicy`, on the PersistentVolume.',
        'Deleting a StatefulSet leaves its claims. They have the label `app=db`.',
        `With the volume’s name in \`$pv\`, run \`${RETAIN}\`, \`kubectl delete statefulset db\` ` +
          'and `kubectl delete pvc -l app=db`.',
      ],
      solution: [
        "pv=$(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}')",
        RETAIN,
        'kubectl delete statefulset db; kubectl delete pvc -l app=db',
        'sleep 5; kubectl get pv',
      ],
    },
    {
      id: 'your-turn',
      title: 'Restore the database',
      isUnguided: true,
      view: 'workloads',
      highlight: ['StatefulSet/db'],
      text: 'Bring the StatefulSet `db` back, with `db-0` running on its old, retained volume.',
      done: '`db-0` is back on its old volume.',
      hints: [
        'Look at `spec.claimRef` on the volume. Which claim does it refer to?',
        'Make the volume available to a new `data-db-0` before that claim exists. Otherwise the ' +
          'provisioner gives the claim an empty volume.',
        `With the volume’s name in \`$pv\`, run \`kubectl patch pv $pv ${RESERVE}\`, then ` +
          '`kubectl apply -f db.yaml`.',
      ],
      solution: [
        'dirs=$(grep -rl orders /srv/nfs | grep data-db-0 | cut -d/ -f4)',
        'pv=$(kubectl get pv -o custom-columns=:metadata.name,:spec.nfs.path | grep -F "$dirs" | ' +
          "awk '{print $1; exit}')",
        `kubectl patch pv $pv ${RESERVE}`,
        'kubectl apply -f db.yaml; kubectl rollout status statefulset db --timeout=2m',
        'kubectl exec db-0 -- redis-cli get orders',
      ],
    },
  ],
};
