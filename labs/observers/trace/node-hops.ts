import { formatCall } from './call.ts';
import { componentPoint, formatHosts, makeHop, tracePointOf, withEffect } from './hop.ts';
import { hasStopped, type TracedPod, type WatchEvent } from './objects.ts';
import type { TimedHop, Stage } from './order.ts';
import { containerFailure } from './pod-failure.ts';
import type { Recorder } from './recorder.ts';
import type { TraceHop } from './trace-shape.ts';

/**
 * The hops for kubelets, containerd and kube-proxy. A hop for several nodes is drawn on the first.
 */
export function nodeHops({ objects }: Recorder): TimedHop[] {
  const receivedPods = objects.pods.filter(({ event }) => event?.isReceived);
  const added = receivedPods.filter(({ isDeleted }) => !isDeleted);
  const deleted = receivedPods.filter(({ isDeleted }) => isDeleted);
  const events = [...objects.proxyEvents.values()];
  const proxies = formatHosts([...objects.proxyEvents.keys()]);
  const proxyHops = watchHop(
    events,
    `A watch event makes kube-proxy on ${proxies} update its iptables rules.`,
  );
  const effects = (stage: Stage, hops: TraceHop[], firstUs = 0): TimedHop[] =>
    hops.map((hop) => ({ stage, firstUs, hop }));
  return [
    ...effects('stop', stopHops(deleted), deleted[0]?.changedUs),
    ...effects('start', startHops(added), added[0]?.changedUs),
    ...effects('proxy', withEffect('proxy', proxyHops)),
  ];
}

function startHops(pods: readonly TracedPod[]): TraceHop[] {
  const started = pods.filter(({ containers }) => containers.size > 0);
  // Exclude crashing pods: their phase is still Running, which would look like a success.
  const reported = started.filter(
    (pod) =>
      /Running|Succeeded/.test(pod.report?.object?.status?.phase ?? '') && !containerFailure(pod),
  );
  const phases = [...new Set(reported.map(({ report }) => report!.object?.status?.phase))];
  const report = `The kubelet reports ${count(reported)} as ${phases.join(' or ')}`;
  return [
    ...withEffect('notify', kubeletHop(pods, 'run')),
    ...withEffect('start', runtimeHop(started, 'StartContainer', 'starts')),
    ...withEffect('report', reportHop(reported, `${report} to the API server.`)),
  ];
}

function stopHops(pods: readonly TracedPod[]): TraceHop[] {
  const stopped = pods.filter(hasStopped);
  const removed = pods.filter(({ report }) => report?.method === 'DELETE');
  const removal = `The kubelet removes ${count(removed)} from the API.`;
  return [
    ...kubeletHop(pods, 'stop'),
    ...withEffect('stop', runtimeHop(stopped, 'StopContainer', 'stops')),
    ...withEffect('remove', reportHop(removed, removal)),
  ];
}

function count({ length }: readonly TracedPod[]): string {
  return length === 1 ? 'the pod' : `${length} pods`;
}

function kubeletHop(pods: readonly TracedPod[], verb: string): TraceHop[] {
  const nodes = pods.map(({ node }) => node!);
  const kubelets = new Set(nodes).size === 1 ? 'kubelet' : 'kubelets';
  const events = pods.map(({ event }) => event!);
  return watchHop(
    events,
    `A watch event notifies the ${kubelets} on ${formatHosts(nodes)} of ${count(pods)} to ${verb}.`,
  );
}

function watchHop(events: readonly WatchEvent[], text: string): TraceHop[] {
  const [first] = events;
  if (!first) return [];
  const path = first.route.map(tracePointOf);
  const lines = events.map(({ object, type }) => `${type} ${object.kind} ${object.metadata.name}`);
  return [makeHop(path, text, [...new Set(lines)], path.at(-1))];
}

function runtimeHop(pods: readonly TracedPod[], method: string, verb: string): TraceHop[] {
  const [first] = pods;
  if (!first) return [];
  const { isDeleted, name, namespace, node } = first;
  const path = [componentPoint(node!, 'kubelet'), componentPoint(node!, 'containerd')];
  if (!isDeleted) path.push({ type: 'pod', namespace, name });
  const lines = pods.flatMap((pod) =>
    [...pod.containers.keys()].map((container) => `CRI ${method} ${pod.name}/${container}`),
  );
  const containers = lines.length === 1 ? 'the container' : `${lines.length} containers`;
  const text = `The kubelet calls containerd, which ${verb} ${containers}.`;
  return [makeHop(path, text, lines, path[1])];
}

function reportHop(pods: readonly TracedPod[], text: string): TraceHop[] {
  const calls = pods.map(({ report }) => report!);
  const [first] = calls;
  if (!first) return [];
  return [makeHop(first.route.map(tracePointOf), text, calls.map(formatCall))];
}
