/*
 * Source: cmd/kubeadm/app/phases/addons/proxy. Left out: configuration fields that are rarely
 * edited, and the privileges and host mounts that real iptables needs.
 */
import type { ClusterSettings } from '../../../cluster/kernel/index.ts';
import { controlPlaneEndpoint, NODE_TOKEN_GROUP } from '../config/defaults.ts';
import type { NodeConfiguration } from '../config/types.ts';
import { imageOf } from './images.ts';
import { clusterRoleBinding, groupSubject, joinDocuments, readAccessManifest } from './rbac.ts';

const ACCOUNT = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: kube-proxy
  namespace: kube-system
`;

type ProxyParts = Pick<
  ClusterSettings,
  'hasFullKubeProxy' | 'hasAllDefaultObjects' | 'hasExactTools'
>;

/**
 * The kube-proxy add-on. It connects to the control plane endpoint directly, because the
 * `kubernetes` Service doesn't work until kube-proxy is running.
 */
export function kubeProxyManifest(config: NodeConfiguration, parts: ProxyParts): string {
  const readers = groupSubject(NODE_TOKEN_GROUP);
  const role = readAccessManifest('kube-proxy', 'kube-system', 'configmaps/kube-proxy', readers);
  const account = { kind: 'ServiceAccount', name: 'kube-proxy', namespace: 'kube-system' } as const;
  return joinDocuments(
    ACCOUNT,
    clusterRoleBinding('kubeadm:node-proxier', 'system:node-proxier', account),
    ...(parts.hasAllDefaultObjects ? [role] : []),
    configMap(config, parts),
    daemonSet(imageOf('kube-proxy', config.cluster)),
  );
}

/** Fields that people edit with `sed`. kubeadm writes zero values, which kube-proxy defaults. */
const FIELDS_BEFORE_KIND = `    conntrack:
      maxPerCore: null
      min: null
    healthzBindAddress: ""
    hostnameOverride: ""
    iptables:
      localhostNodePorts: null
      masqueradeAll: false
      minSyncPeriod: 0s
      syncPeriod: 0s
    ipvs:
      excludeCIDRs: null
      scheduler: ""
      strictARP: false
`;
const FIELDS_AFTER_KIND = `    metricsBindAddress: ""
    mode: ""
    nodePortAddresses: null
`;

function configMap(config: NodeConfiguration, parts: ProxyParts): string {
  const kind = '    kind: KubeProxyConfiguration\n';
  const fields = parts.hasFullKubeProxy ? FIELDS_BEFORE_KIND + kind + FIELDS_AFTER_KIND : kind;
  return `apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app: kube-proxy
  name: kube-proxy
  namespace: kube-system
data:
  config.conf: |${parts.hasExactTools ? '-' : ''}
    apiVersion: kubeproxy.config.k8s.io/v1alpha1
    clientConnection:
      kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
    clusterCIDR: ${config.cluster.networking.podSubnet ?? '""'}
${fields}  kubeconfig.conf: |-
    apiVersion: v1
    kind: Config
    clusters:
    - cluster:
        certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
        server: ${controlPlaneEndpoint(config)}
      name: default
    contexts:
    - context:
        cluster: default
        namespace: default
        user: default
      name: default
    current-context: default
    users:
    - name: default
      user:
        tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
`;
}

function daemonSet(image: string): string {
  return `apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    k8s-app: kube-proxy
  name: kube-proxy
  namespace: kube-system
spec:
  selector:
    matchLabels:
      k8s-app: kube-proxy
  template:
    metadata:
      labels:
        k8s-app: kube-proxy
    spec:
      containers:
      - command:
        - /usr/local/bin/kube-proxy
        - --config=/var/lib/kube-proxy/config.conf
        - --hostname-override=$(NODE_NAME)
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        image: ${image}
        imagePullPolicy: IfNotPresent
        name: kube-proxy
        volumeMounts:
        - mountPath: /var/lib/kube-proxy
          name: kube-proxy
      hostNetwork: true
      nodeSelector:
        kubernetes.io/os: linux
      priorityClassName: system-node-critical
      serviceAccountName: kube-proxy
      tolerations:
      - operator: Exists
      volumes:
      - configMap:
          name: kube-proxy
        name: kube-proxy
`;
}
