import type { TopologySpec } from './spec.ts';

/**
 * The manifest's path on the workstation. Reapplying it repairs the provisioner and StorageClasses.
 */
export const STORAGE_MANIFEST = '/etc/kubernetes/addons/storage.yaml';
export const NFS_EXPORT = '/srv/nfs';

/**
 * The same cluster with lab-provisioner and two StorageClasses: `local`, the default, and `nfs`,
 * whose server is the workstation. They're installed before any other setup commands run.
 */
export function withStorage(topology: TopologySpec): TopologySpec {
  const { address } = topology.machines.find(({ role }) => role === 'workstation')!;
  const files = {
    '/etc/exports': `${NFS_EXPORT} *(rw,sync,no_root_squash,no_subtree_check)\n`,
    [STORAGE_MANIFEST]: [classes, permissions, deployment(address)].join('---\n'),
  };
  const past = [`kubectl apply -f ${STORAGE_MANIFEST}`, ...(topology.past ?? [])];
  return { ...topology, files: { ...topology.files, ...files }, past };
}

const classes = `\
# lab-provisioner is this lab's own. On a real cluster, install a CSI driver.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: lab.example.com/local
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: nfs
provisioner: lab.example.com/nfs
`;

const permissions = `\
apiVersion: v1
kind: ServiceAccount
metadata: {name: lab-provisioner, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: lab-provisioner}
rules:
- {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, delete]}
- {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [nodes], verbs: [get]}
- {apiGroups: [""], resources: [events], verbs: [create, patch]}
# A short-lived pod deletes a local volume's directory on its node.
- {apiGroups: [""], resources: [pods], verbs: [get, create, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: lab-provisioner}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: lab-provisioner}
subjects:
- {kind: ServiceAccount, name: lab-provisioner, namespace: kube-system}
`;

function deployment(server: string): string {
  return `\
apiVersion: apps/v1
kind: Deployment
metadata: {name: lab-provisioner, namespace: kube-system}
spec:
  replicas: 1
  selector:
    matchLabels: {app: lab-provisioner}
  template:
    metadata:
      labels: {app: lab-provisioner}
    spec:
      serviceAccountName: lab-provisioner
      priorityClassName: system-cluster-critical
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
      - name: provisioner
        image: registry.example.com/lab-provisioner:1.0
        env:
        - {name: POD_NAMESPACE, value: kube-system}
        - {name: NFS_SERVER, value: ${server}}
        - {name: NFS_PATH, value: ${NFS_EXPORT}}
        volumeMounts:
        - {name: export, mountPath: /export}
      volumes:
      - name: export
        nfs: {server: ${server}, path: ${NFS_EXPORT}}
`;
}
