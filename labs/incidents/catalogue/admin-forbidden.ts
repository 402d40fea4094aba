import type { Incident } from '../incident.ts';
import { keepsItsData, recordIdentity } from '../lines/cluster-identity.ts';
import { restartStaticPod } from '../lines/restarts.ts';
import { editManifest } from '../lines/static-pods.ts';

const asSuperAdmin = 'ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf';
const bindAdmins = (group: string): string =>
  `${asSuperAdmin} create clusterrolebinding kubeadm:cluster-admins --clusterrole=cluster-admin ` +
  `--group=${group}`;
const restartApiServer = `ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'`;
const firstHint =
  '`Forbidden` means that you’re authenticated but not authorized. On `cp-1`, ' +
  '`/etc/kubernetes/super-admin.conf` bypasses RBAC.';

export const incident: Incident = {
  title: 'The administrator is Forbidden',
  ticket:
    'Since today’s maintenance, `kubectl` answers `Forbidden` for every resource, even with the ' +
    'administrator’s kubeconfig. That file hasn’t changed, and SSH still works.\n\n' +
    'Give that kubeconfig its full access back, without losing anything that was in the cluster.',
  symptom: ['kubectl'],
  difficulty: 'hard',
  components: ['kube-apiserver', 'etcd'],
  assumes: ['apiserver', 'etcd', 'runtime'],
  setup: [recordIdentity],
  expectations: [
    keepsItsData,
    {
      run: `kubectl auth can-i '*' '*' --all-namespaces`,
      otherwise: 'The administrator still doesn’t have full access.',
    },
  ],
  shortcuts: [
    {
      when: 'kubectl auth can-i list secrets --as=nobody',
      reason:
        'Now anyone who can authenticate, including every pod, can read your Secrets. Keep the ' +
        '`Node,RBAC` authorization mode, and grant access only to the administrators’ group.',
    },
  ],
  chapter: {
    title: 'kube-apiserver: Authorization with RBAC',
    url: '/apiserver/#authorization-with-rbac',
  },
  source: {
    title: 'Kubernetes documentation: PKI certificates and requirements',
    url: 'https://kubernetes.io/docs/setup/best-practices/certificates/#configure-certificates-for-user-accounts',
  },
  causes: [
    {
      id: 'binding-deleted',
      title: 'The administrators’ ClusterRoleBinding was deleted',
      inject: [
        {
          run: 'kubectl delete clusterrolebinding kubeadm:cluster-admins --wait=false',
          note: 'An RBAC cleanup deletes `kubeadm:cluster-admins`, because it isn’t in Git.',
        },
      ],
      pageAfterSeconds: 45,
      impact: { customers: 'none', api: 'all' },
      hints: [
        firstHint,
        '`kubectl auth whoami` shows your groups. Which binding grants them anything?',
        'Nothing binds the group `kubeadm:cluster-admins` to the `cluster-admin` role any more.',
      ],
      evidence: [
        {
          run: 'kubectl auth whoami',
          shows: 'kubeadm:cluster-admins',
          note: 'The certificate is valid, and puts you in this group.',
        },
        {
          run: `${asSuperAdmin} get deployments`,
          shows: 'shop',
          note: 'The emergency credentials work, and the cluster’s objects are intact.',
        },
        {
          run: `${asSuperAdmin} get clusterrolebindings -o wide | grep cluster-admin`,
          shows: 'system:masters',
          note: 'Only `system:masters` is bound to `cluster-admin`. Your group isn’t.',
        },
      ],
      explanation:
        'Since Kubernetes 1.29, kubeadm’s `admin.conf` gets its permissions from an ordinary ' +
        'ClusterRoleBinding for the group `kubeadm:cluster-admins`. The API server recreates its ' +
        'own default bindings when it starts, but this one is kubeadm’s. `super-admin.conf` is ' +
        'in `system:masters`, which skips authorization, and exists for this emergency.',
      highlight: ['cp-1/kube-apiserver'],
      fix: [bindAdmins('kubeadm:cluster-admins')],
      restart: restartStaticPod('cp-1', 'kube-apiserver'),
      prevention:
        'Preview a cleanup with `--dry-run=server`, and exclude `system:` and `kubeadm:` ' +
        'objects. Keep `super-admin.conf` somewhere safe that you can reach without the API.',
      wrongFixes: [
        {
          run: [bindAdmins('system:authenticated')],
          verdict: 'refused',
          says: 'anyone who can authenticate',
        },
      ],
    },
    {
      id: 'empty-data-directory',
      title: 'etcd was started on an empty data directory',
      inject: [
        {
          run: editManifest('cp-1', 'etcd', 's,path: /var/lib/etcd$,path: /mnt/etcd,'),
          note:
            'etcd’s `hostPath` is changed to `/mnt/etcd` for a new ' +
            'disk. Nobody copies the data.',
        },
        'sleep 40',
        {
          run: restartApiServer,
          note:
            'The API server is restarted, and creates its default ' +
            'objects in the empty database.',
        },
      ],
      pageAfterSeconds: 60,
      canChangeStay: true,
      impact: { customers: 'none', api: 'all' },
      hints: [
        firstHint,
        'Before you repair RBAC, check what else is missing. Where does etcd keep its data?',
        'The etcd manifest mounts a new, empty directory. The real data is still in ' +
          '`/var/lib/etcd`. After you switch back, restart the API server to clear its caches.',
      ],
      evidence: [
        {
          run: `${asSuperAdmin} get deployments -A`,
          shows: 'No resources found',
          note: 'Much more than a role binding is missing.',
        },
        {
          run: 'ssh cp-1 grep -A1 hostPath /etc/kubernetes/manifests/etcd.yaml',
          shows: 'path: /mnt/etcd',
          note:
            '`--data-dir` looks normal, but it’s a path in the container. This is what’s mounted ' +
            'there.',
        },
        {
          run: 'ssh cp-1 ls -l /var/lib/etcd/member/snap /mnt/etcd/member/snap',
          shows: '/var/lib/etcd/member/snap:',
          note: 'There are two databases, and the original is still there.',
        },
      ],
      explanation:
        'The volume’s type is `DirectoryOrCreate`, so the kubelet created `/mnt/etcd`, and etcd ' +
        'started a new cluster in it. Certificates are files, so you still authenticated. But ' +
        'role bindings are objects in etcd, and yours was missing along with everything else.\n\n' +
        'Recreating the binding would only have let you into an empty cluster. After switching ' +
        'back, restart the components that cached the wrong data.',
      highlight: ['cp-1/etcd'],
      fix: [
        editManifest('cp-1', 'etcd', 's,path: /mnt/etcd,path: /var/lib/etcd,'),
        'until ssh cp-1 etcdctl get /registry/deployments/default/shop --keys-only | grep ' +
          'shop; do sleep 5; done',
        "ssh cp-1 'crictl stop $(crictl ps -q --name " +
          `"kube-(apiserver|controller-manager|scheduler)")'`,
        'for host in cp-1 worker-1 worker-2; do ssh $host systemctl restart kubelet; done',
      ],
      restart: restartStaticPod('cp-1', 'etcd'),
      prevention:
        'To move etcd’s data, take a snapshot, stop etcd, copy the directory, and only then ' +
        'change the path. Alert on a sudden drop in the number of stored objects.',
      chapter: { title: 'etcd: where cluster state lives', url: '/etcd/' },
      wrongFixes: [{ run: [bindAdmins('kubeadm:cluster-admins')], verdict: 'failed' }],
    },
  ],
};
