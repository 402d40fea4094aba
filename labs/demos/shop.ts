/* The app that the demos run: nginx behind a NodePort Service. */
import type { PodState } from '../observers/state/state-shape.ts';
import type { Action, DemoState } from './demo.ts';

export const SHOP_PORT = 30_080;
/** Without this file, nginx fails both its users and its probe. */
export const PAGE = '/usr/share/nginx/html/index.html';
export const READINESS_PROBE = `        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 4
`;

/** The playground's own pods have no controller, and would only crowd the drawing. */
export const EMPTY_CLUSTER = 'kubectl delete -f web.yaml';

/** @param more YAML to append to the container, or with less indentation to the pod's spec */
export function shopManifest(replicas: number, more = ''): Action {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
      - name: nginx
        image: nginx
${more}`;
  return { path: '/root/shop.yaml', text };
}

export function deployShop(replicas: number, more?: string): Action[] {
  return [
    EMPTY_CLUSTER,
    shopManifest(replicas, more),
    'kubectl apply -f shop.yaml',
    `kubectl create service nodeport shop --tcp=80 --node-port=${SHOP_PORT}`,
    'kubectl rollout status deployment/shop',
    'sleep 2',
  ];
}

/** The pods outside kube-system, oldest first. */
export function podsOf({ scene }: DemoState, node?: string): PodState[] {
  return scene
    .cluster!.pods.filter(
      (pod) => pod.namespace === 'default' && (node === undefined || pod.node === node),
    )
    .sort((a, b) => a.createdUs - b.createdUs);
}
