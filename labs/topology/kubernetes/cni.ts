import { CNI_IMAGE } from '../../cluster/images/lab-cni/index.ts';

/** Where the workstation keeps the network add-on, in labs that start from empty hosts. */
export const CNI_PATH = '/root/cni.yaml';

export const cniManifest = `\
# lab-cni is this lab's own minimal CNI plugin. On a real cluster, install one such
# as Calico, Cilium or Flannel. Each pod writes its node's file in /etc/cni/net.d.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: lab-cni
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: lab-cni
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: lab-cni
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: lab-cni
subjects:
- kind: ServiceAccount
  name: lab-cni
  namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: lab-cni
  namespace: kube-system
spec:
  selector:
    matchLabels:
      k8s-app: lab-cni
  template:
    metadata:
      labels:
        k8s-app: lab-cni
    spec:
      # It has to start on nodes that are NotReady and have no pod network yet.
      hostNetwork: true
      tolerations:
      - operator: Exists
      priorityClassName: system-node-critical
      serviceAccountName: lab-cni
      containers:
      - name: lab-cni
        image: ${CNI_IMAGE}
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        volumeMounts:
        - name: config
          mountPath: /etc/cni/net.d
      volumes:
      - name: config
        hostPath:
          path: /etc/cni/net.d
          type: DirectoryOrCreate
`;
