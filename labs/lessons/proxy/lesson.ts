/**
 * The kube-proxy lab. The reader creates a Service, finds its iptables rules on a node, and freezes
 * the kube-proxy that writes them. The checks look at whether a request from a worker succeeded,
 * and at the programs before it.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { withoutDeployment } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { hasFrozenProxy } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import {
  asSpecified,
  deploymentSpec,
  podSpec,
  serviceSpec,
  keptIfWorking,
} from '../kit/starts/specs.ts';
import { frozen, keyExists, ensure } from '../kit/starts/starts.ts';
import { awake, frozenProxy, stale } from './frozen-proxy.ts';
import { createService, nodePort, PUBLIC, rules } from './services.ts';
import { words } from './steps.ts';
import { CANARY_IMAGE, checkCanary } from './your-turn.ts';

const [create = '', expose = ''] = words.steps[0]!.tasks!.map(({ solution }) =>
  solution?.join('; '),
);
const deployment = deploymentSpec('shop', 'nginx', 3);
const service = serviceSpec('shop', 80);
const shop = [
  keptIfWorking(deployment),
  asSpecified(service),
  keyExists(deployment.key, create),
  keyExists(service.key, expose),
];
const canary = podSpec('canary', CANARY_IMAGE, { 'metadata.labels.app': 'shop' });
const asleep = frozen('worker-1', 'kube-proxy');

/** How long a resumed kube-proxy needs to update its rules. */
const CATCH_UP_US = 5_000_000;

/**
 * Gives a resumed kube-proxy time to update its rules. If the step froze it again too soon, it
 * would keep the rules for deleted pods.
 */
const caughtUp = ensure(({ programs, scene }) => {
  const last = programs.findLastIndex((one) => hasFrozenProxy(one.scene));
  const thawed = programs[last + 1];
  return last === -1 || (thawed !== undefined && scene.atUs - thawed.atUs >= CATCH_UP_US);
}, 'sleep 5');

export const lesson: Lesson = {
  words,
  seed: 'proxy-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    service: createService,
    rules,
    frozen: frozenProxy,
    stale,
    awake,
    'node-port': nodePort,
    'your-turn': { tasks: [{ check: checkCanary }] },
  }),
  starts: {
    service: [withoutDeployment('shop'), asSpecified(service)],
    rules: shop,
    frozen: [...shop, caughtUp],
    stale: [...shop, asleep],
    awake: [...shop, asleep],
    'node-port': [
      ...shop,
      ensure((view) => !findObject(view, PUBLIC), 'kubectl delete service public'),
    ],
    'your-turn': [asSpecified(deployment), asSpecified(canary), ...shop],
  },
};
