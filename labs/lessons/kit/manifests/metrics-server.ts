/* A manifest that installs metrics-server in `kube-system`, for chapters and incidents. */

const binding = (kind: 'Role' | 'ClusterRole', name: string, role: string): string => `\
apiVersion: rbac.authorization.k8s.io/v1
kind: ${kind}Binding
metadata:
  name: ${name}${kind === 'Role' ? '\n  namespace: kube-system' : ''}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ${kind}, name: ${role}}
subjects:
- {kind: ServiceAccount, name: metrics-server, namespace: kube-system}`;

const permissions = `\
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-server
  namespace: kube-system
---
# It lists nodes and pods, and reads each kubelet's metrics.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metrics-server
rules:
- {apiGroups: [""], resources: [nodes, pods], verbs: [get, list, watch]}
- {apiGroups: [""], resources: [nodes/metrics], verbs: [get]}
---
${binding('ClusterRole', 'metrics-server', 'metrics-server')}
---
# It reads the CA of the API server's front proxy certificate.
${binding('Role', 'metrics-server-front-proxy', 'extension-apiserver-authentication-reader')}
---
# It asks the API server whether each caller is authorized.
${binding('ClusterRole', 'metrics-server-access-reviews', 'system:auth-delegator')}`;

const registration = `\
apiVersion: v1
kind: Service
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector: {k8s-app: metrics-server}
  ports:
  - {name: https, port: 443, targetPort: https}
---
# Tells the API server to proxy /apis/metrics.k8s.io/v1beta1 to that Service.
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.metrics.k8s.io
spec:
  group: metrics.k8s.io
  version: v1beta1
  service: {name: metrics-server, namespace: kube-system}
  # metrics-server generates a self-signed certificate when it starts.
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100`;

/** @param flags Added to metrics-server's arguments. */
export function metricsServerManifestWith(flags: readonly string[]): string {
  return `\
${permissions}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-server
  namespace: kube-system
  labels: {k8s-app: metrics-server}
spec:
  selector:
    matchLabels: {k8s-app: metrics-server}
  template:
    metadata:
      labels: {k8s-app: metrics-server}
    spec:
      serviceAccountName: metrics-server
      containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.9.0
        args:
        - --secure-port=10250
        - --metric-resolution=15s
        - --kubelet-preferred-address-types=InternalIP
${flags.map((flag) => `        - ${flag}\n`).join('')}\
        ports:
        - {name: https, containerPort: 10250}
        readinessProbe:
          httpGet: {path: /readyz, port: https, scheme: HTTPS}
          initialDelaySeconds: 20
          periodSeconds: 5
---
${registration}
`;
}

/** Works on kubeadm, whose kubelets have self-signed serving certificates. */
export const metricsServerManifest = metricsServerManifestWith(['--kubelet-insecure-tls']);
