import { SECOND } from '../../cluster/kernel/index.ts';
import { formatCall } from './call.ts';
import { blockedHop, componentPoint } from './hop.ts';
import type { TracedPod } from './objects.ts';
import type { TraceHop } from './trace-shape.ts';

/**
 * How long a container must stay ready to count as recovered. In a crash loop, it's ready for a
 * moment after each restart.
 */
const RECOVERY_US = 10 * SECOND;

/** What a kubelet is failing to do, by the reason of its Warning event. */
const setupSteps: Readonly<Record<string, string>> = {
  FailedMount: 'mount a volume',
  FailedCreatePodSandBox: 'create the pod sandbox',
  NetworkNotReady: "set up the pod's network",
};

/** A blocked hop if the kubelet has the pod but can't get it running and ready. */
export function podFailure(pod: TracedPod): TraceHop | undefined {
  const { containers, node, report, warning } = pod;
  const status = report?.object?.status;
  if (!node || status?.phase === 'Succeeded') return undefined;
  const kubelet = componentPoint(node, 'kubelet');
  const path = [kubelet, componentPoint(node, 'containerd')];
  const reports = report ? [formatCall(report)] : [];
  const failure = containerFailure(pod);
  if (failure) return blockedHop(path, failure, reports);
  if (status?.phase === 'Failed') {
    const text = `The kubelet on ${node} marks the pod as Failed: ${status.reason ?? 'Error'}.`;
    return blockedHop([kubelet], text, reports);
  }
  if (!warning) return undefined;
  const { message = '', reason = '' } = warning;
  const events = [`Warning ${reason}: ${message}`];
  const step = setupSteps[reason];
  if (step && containers.size === 0) {
    const cause = message.replace(/^.*: /, '').replace(/\.$/, '');
    return blockedHop([kubelet], `The kubelet on ${node} can't ${step}: ${cause}.`, events);
  }
  const isReady = status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True');
  if (reason !== 'Unhealthy' || isReady) return undefined;
  const probe = message.split(' ')[0]!.toLowerCase();
  return blockedHop([kubelet], `The pod fails its ${probe} probe, so it isn't ready.`, events);
}

/**
 * Describes why a pod's container is failing. The text is the same in every phase of a crash loop.
 */
export function containerFailure({ node, report }: TracedPod): string | undefined {
  const { spec, status } = report?.object ?? {};
  const { containerStatuses = [], initContainerStatuses = [], phase } = status ?? {};
  const isSettled = report && report.route[0].nowUs - report.atUs >= RECOVERY_US;
  for (const container of [...initContainerStatuses, ...containerStatuses]) {
    const { lastState, name, ready, state } = container;
    const isInit = initContainerStatuses.includes(container);
    const reason = state?.waiting?.reason ?? '';
    if (reason !== 'CrashLoopBackOff' && /Err|BackOff|Invalid/.test(reason))
      return `The ${isInit ? 'init ' : ''}container can't start on ${node}: ${reason}.`;
    const exit = state?.terminated ?? lastState?.terminated;
    if (!exit || (state?.running && ready && isSettled)) continue;
    const { restartPolicy = 'Always' } = spec ?? {};
    if (exit.exitCode === 0 && (isInit || restartPolicy !== 'Always')) continue;
    const how =
      exit.reason === 'OOMKilled' ? 'runs out of memory' : `exits with code ${exit.exitCode}`;
    const isFinal = phase === 'Failed' || restartPolicy === 'Never';
    const result = isFinal ? 'the pod fails' : 'the kubelet keeps restarting it';
    return `${isInit ? 'Init container' : 'Container'} ${name} on ${node} ${how}, so ${result}.`;
  }
  return undefined;
}
