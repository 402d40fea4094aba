import type { Scene } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import {
  asSpecified,
  deploymentSpec,
  keptIfWorking,
  podSpec,
  serviceSpec,
} from '../kit/starts/specs.ts';
import { ensure, frozen, keyExists } from '../kit/starts/starts.ts';
import { CANARY_IMAGE } from './your-turn.ts';

export const deployment = deploymentSpec('shop', 'nginx', 3);
export const shopService = serviceSpec('shop', 80);
export const canary = podSpec('canary', CANARY_IMAGE, { 'metadata.labels.app': 'shop' });

export const shop = [
  keptIfWorking(deployment),
  asSpecified(shopService),
  keyExists(deployment.key, 'kubectl create deployment shop --image=nginx --replicas=3; sleep 5'),
  keyExists(shopService.key, 'kubectl expose deployment shop --port=80; sleep 2'),
];

export const asleep = frozen('worker-1', 'kube-proxy');

export const withoutPublic = ensure(
  (view) => !findObject(view, '/registry/services/specs/default/public'),
  'kubectl delete service public',
);

const hasFrozenProxy = ({ machines }: Scene): boolean =>
  machines.some(({ isProxyFrozen }) => isProxyFrozen);

/** How long a resumed kube-proxy needs to update its rules. */
const CATCH_UP_US = 5_000_000;

/**
 * Gives a resumed kube-proxy time to update its rules. If the step froze it again too soon, it
 * would keep the rules for deleted pods.
 */
export const caughtUp = ensure(({ programs, scene }) => {
  const last = programs.findLastIndex((one) => hasFrozenProxy(one.scene));
  const thawed = programs[last + 1];
  return last === -1 || (thawed !== undefined && scene.atUs - thawed.atUs >= CATCH_UP_US);
}, 'sleep 5');
