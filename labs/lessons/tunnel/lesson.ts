/**
 * The lab on logs, exec and port-forward. The reader reads a container's log, blocks the kubelet's
 * port, and forwards a local port to a pod. The checks look at which programs succeeded and which
 * failed while the web servers kept running.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified, deploymentSpec, serviceSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { answering, ensure, keyExists } from '../kit/starts/starts.ts';
import { closed, fetchLog, path, without } from './logs.ts';
import { forward, isForwarding, lost, onePod } from './port-forward.ts';
import { words } from './steps.ts';
import { checkFirewall } from './your-turn.ts';

const { tasks = [] } = words.steps.find(({ id }) => id === 'forward')!;
const [create = '', expose = '', startForward = ''] = tasks.map(({ command }) => command);
const deployment = deploymentSpec('shop', 'nginx', 3);
const service = serviceSpec('shop', 80);

const forwarding = [
  keptIfWorking(deployment),
  asSpecified(service),
  keyExists(deployment.key, `${create}; sleep 5`),
  keyExists(service.key, `${expose}; sleep 2`),
  ensure(isForwarding, `${startForward} sleep 2; curl -sI localhost:8080`),
];

export const lesson: Lesson = {
  words,
  seed: 'tunnel-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    fetch: fetchLog,
    path,
    closed,
    forward,
    'one-pod': onePod,
    lost,
    without,
    'your-turn': { tasks: [{ check: checkFirewall }] },
  }),
  starts: {
    fetch: [answering],
    path: [answering],
    closed: [answering],
    forward: [deployment, service].map(asSpecified),
    'one-pod': forwarding,
    lost: forwarding,
    without: [answering],
  },
};
