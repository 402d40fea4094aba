/* Tells a container that's slow to start from one whose probe is wrong. */
import type { Pod } from '../../../cluster/api/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { NoteLog } from '../../inside/recording/note-log.ts';
import { argumentsOf } from '../blame/objects.ts';
import { formatCount, formatTime, quote, type Finding } from '../finding.ts';
import type { World } from '../world.ts';
import type { Container, Status } from './containers.ts';
import { isOverdue } from './overdue.ts';
import { recoveryOf } from './recovery.ts';
import { resolvePort } from './services.ts';
import { formatTimeout } from './timeouts.ts';

export type ProbeKind = 'liveness' | 'readiness' | 'startup';

const REFUSED = /connection refused/;
/** A server that's up says that the probe's request is wrong. */
const CLIENT_ERROR = /statuscode: 4/;

/** A probe's results in this pod, oldest first. A failure is its output. */
function listResults(world: World, pod: Pod, container: string, kind: ProbeKind) {
  const { name, namespace } = pod.metadata;
  const notes = (world.kernel.journal as NoteLog | undefined)?.read('probe');
  const startUs = world.timeOf(pod.status?.startTime);
  const results = notes?.get(`${namespace}/${name} ${container} ${kind}`) ?? [];
  return results.filter(({ untilUs }) => untilUs >= startUs);
}

/** Whether a probe has only ever been refused, and the port wasn't open yet when that began. */
export function isProbedEarly(
  world: World,
  pod: Pod,
  container: Container,
  kind: ProbeKind,
): boolean {
  const results = listResults(world, pod, container.name, kind);
  const [run] = world.host(pod.spec.nodeName)?.containersOf(pod.metadata.uid) ?? [];
  if (!run || !results[0] || !results.every(({ note }) => REFUSED.test(`${note}`))) return false;

  const { httpGet, tcpSocket } = container[`${kind}Probe`] ?? {};
  const port = resolvePort(pod, (httpGet ?? tcpSocket)?.port);
  const { firstListenUs } = run.sandbox.netns;
  return firstListenUs.size === 0 || (firstListenUs.get(port ?? 0) ?? -1) >= results[0].untilUs;
}

/** For a running container that isn't ready, while its failed probes are no sign of a fault. */
export function whyStillStarting(
  world: World,
  pod: Pod,
  { name, restartCount, state }: Status,
  kind: 'readiness' | 'startup',
): Finding | undefined {
  const container = pod.spec.containers.find((one) => one.name === name)!;
  const output = listResults(world, pod, name, kind).at(-1)?.note;
  if (typeof output !== 'string' || restartCount > 0) return undefined;

  const isEarly = isProbedEarly(world, pod, container, kind);
  const startUs = world.timeOf(state?.running?.startedAt);
  const starting = {
    detail: `its ${kind} probe gets ${quote(output)} so far`,
    isExpected: true,
    recovery: recoveryOf(world, pod),
    otherwise: `If it should be up by now, read \`kubectl logs ${argumentsOf(pod).slice(4)}\`.`,
  };
  if (kind === 'readiness') {
    const text = `${pod.metadata.name} isn’t ready, and hasn’t started to listen yet.`;
    const isPlausible = isEarly && !isOverdue(world, startUs);
    return isPlausible ? { ...starting, text, topic: 'readiness' } : undefined;
  }

  const isWrong = CLIENT_ERROR.test(output) || (REFUSED.test(output) && !isEarly);
  const isKilled = world.events(pod).some(({ reason }) => reason === 'Killing');
  if (isWrong || isKilled) return undefined;
  const probe = container.startupProbe!;
  const { failureThreshold = 3, initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const endUs = startUs + (initialDelaySeconds + failureThreshold * periodSeconds) * SECOND;
  return {
    ...starting,
    text: `${pod.metadata.name} is still starting, and has time left.`,
    remarks: [
      `That probe allows ${formatCount(failureThreshold, 'attempt')}, one every ${formatTimeout(periodSeconds)}.`,
    ],
    topic: 'liveness',
    next: `The kubelet stops the container at about ${formatTime(Math.max(endUs, world.kernel.nowUs))}, unless the probe has passed by then.`,
  };
}
