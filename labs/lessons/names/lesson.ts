/**
 * The cluster DNS lab. The reader calls a Service by name, reads CoreDNS's query log, and breaks
 * DNS on one node by freezing its kube-proxy. The checks look at whether a lookup from a pod
 * succeeded, and at the programs before it.
 */
import { stackedTopology, withCoreDns } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { solutionOf } from '../kit/checklists/steps.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import {
  asSpecified,
  deploymentSpec,
  podSpec,
  serviceSpec,
  keptIfWorking,
} from '../kit/starts/specs.ts';
import { keyExists, ensure } from '../kit/starts/starts.ts';
import {
  awake,
  isLogging,
  isToolsFrozen,
  name,
  outside,
  queryLog,
  questions,
  stale,
} from './dns.ts';
import { partition, plugin } from './pod-network.ts';
import { words } from './steps.ts';
import { ALIAS_KEY, CLIENT_KEY, yourTurn } from './your-turn.ts';

const linesOf = (step: string): string[] =>
  words.steps.find(({ id }) => id === step)!.tasks!.map((task) => solutionOf(task).join('; '));
const [create = '', expose = '', run = ''] = linesOf('name');
const deployment = deploymentSpec('shop', 'nginx', 2);
const service = serviceSpec('shop', 80);
const tools = podSpec('tools', 'busybox', { 'spec.containers.0.args': ['sleep', 'infinity'] });
const shop = [
  keptIfWorking(deployment),
  asSpecified(service),
  keptIfWorking(tools),
  keyExists(deployment.key, create),
  keyExists(service.key, expose),
  keyExists(tools.key, run),
];

/**
 * Freezes a kube-proxy. `frozen` needs a host name, but the pod's node is known only at run time.
 */
const asleep = ensure(({ scene }) => isToolsFrozen(scene), linesOf('stale')[0]!);

const onBothWorkers = ensure(
  ({ scene }) =>
    scene.machines.every(
      ({ role, userPods }) => role !== 'worker' || userPods?.some((one) => one.name === 'shop'),
    ),
  'kubectl scale deployment shop --replicas=2; kubectl delete pods -l app=shop; sleep 10',
);

const billing = [
  keyExists('/registry/namespaces/billing', 'kubectl create namespace billing'),
  keyExists(CLIENT_KEY, 'kubectl run client -n billing --image=busybox -- sleep infinity; sleep 8'),
  // The solution creates this Service, and `kubectl create` can't overwrite a failed attempt.
  ensure((view) => !findObject(view, ALIAS_KEY), 'kubectl delete service shop -n billing'),
];

export const lesson: Lesson = {
  words,
  seed: 'names-1',
  topology: withCoreDns(stackedTopology(1, 2)),
  ...checklists(words, {
    name,
    outside,
    'query-log': queryLog,
    questions,
    stale,
    awake,
    partition,
    plugin,
    'your-turn': yourTurn,
  }),
  starts: {
    name: [deployment, service, tools].map(asSpecified),
    outside: shop,
    questions: [...shop, ensure(isLogging, linesOf('query-log').join('; '))],
    stale: shop,
    awake: [...shop, asleep],
    partition: [...shop, onBothWorkers],
    plugin: [...shop, onBothWorkers],
    'your-turn': [...shop, ...billing],
  },
};
