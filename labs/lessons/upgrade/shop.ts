/* The application that has to stay up, and a client that calls it once a second. */
import { formatRfc3339 } from '../../cluster/kernel/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { LabView } from '../kit/definition/lesson.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

/** Written by files/traffic.sh. */
const LOG = '/root/traffic.log';

/**
 * A new shop pod takes ten seconds to be ready, and a terminating pod stops serving before that.
 */
export const shopFiles = readFiles(
  'shop.yaml',
  'traffic.sh',
  'retry.sh',
  '/etc/systemd/system/traffic.service',
);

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
