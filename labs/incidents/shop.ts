/*
 * The application that every incident's cluster runs. Customers reach the `storefront` DaemonSet
 * on a NodePort, and it calls the `shop` Service by name, so one request depends on kube-proxy,
 * CoreDNS and pods on both sides.
 */
import { stackedTopology, withCoreDns, type TopologySpec } from '../topology/spec.ts';
import type { Incident } from './incident.ts';

export const STOREFRONT_PORT = 30_080;

export const SHOP_SUMMARY =
  `Customers reach the storefront DaemonSet on port ${STOREFRONT_PORT} of each worker, and it ` +
  `calls the shop Service. Try: curl worker-1:${STOREFRONT_PORT}`;

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, labels: {app: shop}}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - {name: nginx, image: "nginx:1.28", ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop, labels: {app: shop}}
spec:
  selector: {app: shop}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: storefront, labels: {app: storefront}}
spec:
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec:
      containers:
      - name: storefront
        image: registry.example.com/storefront:1.4
        env: [{name: BACKEND_URL, value: "http://shop"}]
        ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: storefront, labels: {app: storefront}}
spec:
  type: NodePort
  selector: {app: storefront}
  ports: [{port: 80, targetPort: 8080, nodePort: ${STOREFRONT_PORT}}]
`;

/** Uses `kubectl create`, because `apply` would reveal the healthy spec in an annotation. */
export const deployShop: readonly string[] = [
  'kubectl delete -f web.yaml --wait=false && rm web.yaml',
  `kubectl create -f - <<'END'\n${manifest}END`,
  'kubectl rollout status deployment/shop && kubectl rollout status daemonset/storefront',
];

export function topologyOf({ topology = stackedTopology(1, 2) }: Incident): TopologySpec {
  return withCoreDns(topology);
}
