/* The application that has to stay up, and a client that calls it once a second. */
import { formatRfc3339 } from '../../cluster/kernel/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { LabView } from '../lesson.ts';

const LOG = '/root/traffic.log';

/** A new pod takes ten seconds to become ready, which is longer than an old one keeps serving. */
const manifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels: {app: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: nginx
        image: nginx:1.28
        readinessProbe:
          httpGet: {path: /, port: 80}
          initialDelaySeconds: 10
        lifecycle:
          preStop:
            sleep: {seconds: 3}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  labels: {app: shop}
spec:
  type: NodePort
  selector: {app: shop}
  ports:
  - {port: 80, nodePort: 30080}
`;

const traffic = `while true; do
  curl -fs -m 1 -o /dev/null http://worker-1:30080/ && result=ok || result=FAILED
  echo "$(date +%FT%T) $result" >> ${LOG}
  sleep 1
done
`;

const unit = `[Unit]
Description=One request a second to the shop

[Service]
ExecStart=/bin/bash /root/traffic.sh

[Install]
WantedBy=multi-user.target
`;

const retry = `# Moves both shop replicas to worker-2, where they were before you drained it.
kubectl apply -f shop.yaml
kubectl uncordon worker-2
kubectl cordon worker-1
kubectl rollout restart deployment/shop
kubectl rollout status deployment/shop --timeout=2m
sleep 10
kubectl uncordon worker-1
`;

export const shopFiles: Readonly<Record<string, string>> = {
  'shop.yaml': manifest,
  'traffic.sh': traffic,
  'retry.sh': retry,
  '/etc/systemd/system/traffic.service': unit,
};

export const DEPLOY_SHOP =
  'kubectl apply -f shop.yaml && kubectl rollout status deployment/shop --timeout=2m && sleep 2';
export const START_TRAFFIC = 'systemctl enable --now traffic';

export function countShopPods({ machines }: Scene, node: string): number {
  const pods = machines.find(({ name }) => name === node)?.userPods ?? [];
  return pods.find(({ name }) => name === 'shop')?.count ?? 0;
}

export function isTrafficRunning({ machines }: Scene): boolean {
  const units = machines.find(({ role }) => role === 'workstation')?.units ?? [];
  return units.some(({ name, state }) => name === 'traffic' && state === 'active');
}

/** Counts the failed requests in the traffic log after a point in simulated time. */
export function countFailuresSince(view: LabView, sinceUs: number): number {
  const since = formatRfc3339(sinceUs);
  const failures = view.file?.('workstation', LOG)?.match(/^\S+(?= FAILED$)/gm) ?? [];
  return failures.filter((time) => time > since).length;
}
