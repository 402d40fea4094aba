import type { LessonText } from '../steps.ts';

const PEERS =
  'peers=cp-1=https://10.0.0.21:2380,cp-2=https://10.0.0.22:2380,cp-3=https://10.0.0.23:2380';
const AWAIT_EXIT = 'while pgrep -x "etcd|kube-apiserver" >/dev/null; do sleep 2; done';
const STOP_ALL =
  "for n in 1 2 3; do ssh cp-$n 'mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/'; done; " +
  `for n in 1 2 3; do ssh cp-$n '${AWAIT_EXIT}'; done`;
/** Also works if the host rebooted during the outage, after which its kubelet stops no pods. */
const STOP_IN_OUTAGE =
  'systemctl stop kubelet; mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/; ' +
  'while pkill -f "^(etcd|kube-(apiserver|controller-manager|scheduler)) "; do sleep 5; done; ' +
  'systemctl start kubelet';
const START_ALL = "for n in 1 2 3; do ssh cp-$n 'mv off/*.yaml /etc/kubernetes/manifests/'; done";

/** Gives every member a new database, made from the snapshot. */
function restoreAll(options = ''): string {
  return (
    'for n in 1 2 3; do ssh cp-$n "rm -r /var/lib/etcd; ' +
    `etcdutl snapshot restore backup.db ${options}` +
    '--data-dir /var/lib/etcd --name cp-$n ' +
    '--initial-cluster $peers --initial-cluster-token restored ' +
    '--initial-advertise-peer-urls https://10.0.0.2$n:2380" 2>/dev/null ' +
    '&& echo cp-$n restored; done'
  );
}

export const words: LessonText = {
  id: 'backup',
  title: 'Restore a cluster',
  summary:
    'Take an etcd snapshot, delete an object, and restore first one member, then all ' +
    'three. Then check on a pod that is newer than the snapshot.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'snapshot',
      title: 'Take a snapshot',
      view: 'architecture',
      highlight: ['cp-1/etcd'],
      text:
        'Create the ConfigMap `customers` and delete the pod `web-2`. Then save an etcd ' +
        'snapshot on `cp-1` as `backup.db`.',
      done: 'the snapshot has every API object. Back up certificates and keys separately.',
      hints: [
        '`etcdctl snapshot save` writes a file on the host where it runs.',
        'Create `customers` and delete `web-2` first, then run it on `cp-1` over `ssh`.',
        'Run `ssh cp-1 etcdctl snapshot save backup.db`.',
      ],
      solution: [
        'kubectl create configmap customers --from-literal=count=1200; kubectl delete pod web-2',
        'ssh cp-1 etcdctl snapshot save backup.db',
      ],
    },
    {
      id: 'accident',
      title: 'Delete an object by accident',
      view: 'architecture',
      highlight: ['Pod/web-2'],
      text: 'Recreate `web-2` from `web.yaml`. Then delete `customers`.',
      done: '`customers` is gone, and `web-2` is newer than the snapshot.',
      hints: [
        '`kubectl apply -f` creates the objects in a manifest.',
        'Use `kubectl delete configmap` for `customers`.',
        'Run `kubectl apply -f web.yaml; kubectl delete configmap customers`.',
      ],
      solution: ['kubectl apply -f web.yaml; kubectl delete configmap customers; sleep 10'],
    },
    {
      id: 'one-alone',
      title: 'Restore one member',
      view: 'architecture',
      highlight: ['cp-1/etcd'],
      text:
        'Stop the control plane on `cp-1`, restore the snapshot there and start it again. Is ' +
        '`customers` back?',
      done: 'the other two members kept their own data, so `customers` is still missing.',
      hints: [
        'The static pod manifests are in `/etc/kubernetes/manifests`.',
        '`etcdutl snapshot restore` builds a new data directory. The chapter has the full ' +
          'command.',
        'Run the commands in the chapter, then `kubectl get configmap customers`.',
      ],
      solution: [
        `ssh cp-1 'mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/; ${AWAIT_EXIT}; rm -r ` +
          "/var/lib/etcd'",
        PEERS,
        'ssh cp-1 etcdutl snapshot restore backup.db --data-dir /var/lib/etcd --name cp-1 ' +
          '--initial-cluster $peers --initial-cluster-token restored ' +
          '--initial-advertise-peer-urls https://10.0.0.21:2380',
        'ssh cp-1 mv off/*.yaml /etc/kubernetes/manifests/; sleep 30; kubectl get configmap ' +
          'customers',
      ],
    },
    {
      id: 'all',
      title: 'Restore all members',
      view: 'architecture',
      highlight: ['etcd'],
      text:
        'Copy the snapshot to the other two nodes and stop the control plane on all three. ' +
        'Restore each member, then start everything.',
      done: '`customers` is back.',
      hints: [
        'All three members must be restored from the same snapshot.',
        'Stop all of them before you restore the first one.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        "for n in 2 3; do ssh cp-1 cat backup.db | ssh cp-$n 'cat > backup.db'; done",
        STOP_ALL,
        PEERS,
        restoreAll(),
        `${START_ALL}; sleep 60; kubectl get configmaps`,
      ],
    },
    {
      id: 'forgotten',
      title: 'Check on web-2',
      view: 'architecture',
      highlight: ['worker-2'],
      text: 'List the pods, then `curl` the web server on `worker-2`.',
      done: '`web-2` isn’t in the API, but it still serves requests.',
      hints: [
        '`web-2` was running on `worker-2`.',
        'Use `curl` with the node’s name.',
        'Run `kubectl get pods`, then `curl http://worker-2/`.',
      ],
      solution: ['kubectl get pods', 'curl http://worker-2/'],
    },
    {
      id: 'noticed',
      title: 'Restore with a revision bump',
      view: 'architecture',
      highlight: ['worker-2'],
      text:
        'Restore again, this time bumping the revision. Wait two minutes, then `curl` the web ' +
        'server on `worker-2`.',
      done: 'the kubelet listed its pods again and stopped the one that isn’t in the API.',
      hints: [
        '`etcdutl snapshot restore` has a `--bump-revision` flag.',
        'Give it a large number, and add `--mark-compacted`.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        STOP_ALL,
        PEERS,
        restoreAll('--bump-revision 1000000000 --mark-compacted '),
        `${START_ALL}; sleep 120; curl http://worker-2/`,
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Recover from losing two nodes',
      isUnguided: true,
      view: 'architecture',
      highlight: ['cp-1/etcd'],
      text:
        '`cp-2` and `cp-3` are gone for good. Get the API working on `cp-1` alone, with ' +
        '`customers` in it and no kubelet left with a stale watch.',
      done: '`cp-1` is a one-member cluster with your data, ready for new nodes to join.',
      hints: [
        'A restore creates a new cluster. What decides how many members it has?',
        'Take a new snapshot before you stop etcd, and list only `cp-1` in `--initial-cluster`.',
        'Run `etcdctl snapshot save survivor.db` on `cp-1`. Stop the control plane, move the ' +
          'data directory aside and restore that file with `--initial-cluster ' +
          'cp-1=https://10.0.0.21:2380 --bump-revision 2000000000 --mark-compacted`. Then start ' +
          'the control plane again.',
      ],
      solution: [
        // After a failed restore the member may not answer, so fall back to its database file.
        "ssh cp-1 'timeout 20 etcdctl snapshot save survivor.db || " +
          "cp /var/lib/etcd/member/snap/db survivor.db'",
        `ssh cp-1 '${STOP_IN_OUTAGE}; mv /var/lib/etcd etcd-$(date +%s)'`,
        'ssh cp-1 etcdutl snapshot restore survivor.db --skip-hash-check --bump-revision ' +
          '2000000000 --mark-compacted --data-dir /var/lib/etcd --name cp-1 --initial-cluster ' +
          'cp-1=https://10.0.0.21:2380 --initial-advertise-peer-urls https://10.0.0.21:2380',
        "ssh cp-1 'mv off/*.yaml /etc/kubernetes/manifests/'",
        'sleep 60; kubectl get configmap customers',
      ],
    },
  ],
};
