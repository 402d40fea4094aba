/* Why one request failed. It starts from the reason that was noted where the request ended. */
import type { Service } from '../../../cluster/api/index.ts';
import type {
  PodTarget,
  Refusal,
  RequestFailure,
  SentRequest,
  Stop,
  Target,
} from '../../outcomes/outcome-shape.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { keyOf } from '../blame/objects.ts';
import { firstOf, present, type Finding } from '../finding.ts';
import { whyGone } from '../past/deletions.ts';
import type { World } from '../world.ts';
import { whyDialFails } from './commands.ts';
import { whyNotGivenUp } from './edited-workloads.ts';
import { whyBlocked } from './network.ts';
import { findNode, whyNotMarked } from './nodes.ts';
import { whyPodFails } from './pods.ts';
import { whyOff } from './power.ts';
import {
  explainRefusal,
  explainStop,
  findLivePod,
  STOPS,
  type Explanation,
} from './refusing-pods.ts';
import { whyFrozen, whyNoLocalPod } from './service-rules.ts';
import { podsBehind, whyMisdirected, whyServiceFails } from './services.ts';

interface Sending {
  readonly world: World;
  readonly client: ObservedHost;
  readonly request: SentRequest;
  /** The Service whose rules it went through, if that still exists. */
  readonly service: Service | undefined;
}

type FailureOf<Reason> = Extract<RequestFailure, { reason: Reason }>;

export function whyRequestFailed(
  world: World,
  client: ObservedHost,
  request: SentRequest,
): Finding[] {
  const { failure, service: match } = request;
  const service = match && world.object<Service>(keyOf('Service', match.namespace, match.name));
  const sending = { world, client, request, service };
  switch (failure?.reason) {
    case undefined:
      return [];
    case 'not-listening':
    case 'wrong-port':
    case 'stopped':
      return [whyRefused(sending, failure)];
    case 'no-endpoint':
      return [whyNoEndpoint(sending, failure)];
    case 'cut-off':
      return hasPod(failure) ? [whyCutOff(sending, failure, failure.stop)] : whyHostFails(sending);
    case 'wrong-protocol':
      return hasPod(failure) ? [describeMismatch(sending, failure)] : whyHostFails(sending);
    case 'dead-node':
      return hasPod(failure) ? [whyNodeDead(sending, failure)] : whyHostFails(sending);
    case 'dropped':
      return hasPod(failure) ? [whyDropped(sending, failure)] : whyHostFails(sending);
    case 'no-response':
      return hasPod(request.server) ? whySilent(sending, request.server) : whyHostFails(sending);
    case 'closed-port':
    case 'no-route':
      return whyHostFails(sending);
  }
}

const hasPod = <T extends Target>(target: T | undefined): target is T & PodTarget =>
  target?.pod !== undefined;

/** The start of a sentence about where the request went. */
function describeRoute({ request }: Sending, { pod }: PodTarget): string {
  const { name } = pod.object.metadata;
  const { service } = request;
  return service
    ? `The Service ${service.name} sent the request to ${name}`
    : `The request went to ${name}`;
}

/** The faults that keep a pod in a node's rules. Without one, the rules were only a moment late. */
function whyStillRouted({ request, service, world }: Sending): Finding[] {
  const { service: match } = request;
  if (!match) return [];
  if (service) return whyMisdirected(world, service, world.host(match.node)!);
  return present([whyGone(world, keyOf('Service', match.namespace, match.name))]);
}

function whyRefused(sending: Sending, refusal: Refusal): Finding {
  const { request, service, world } = sending;
  const text = `${describeRoute(sending, refusal)}, ${describeRefusal(refusal)}.`;
  const faults = whyStillRouted(sending);
  if (faults.length > 0) return { text, topic: 'rules', because: faults };
  const route = service && { service, port: request.service!.port };
  return { text, mechanism: text, ...explainRefusal(world, refusal, route) };
}

function describeRefusal(refusal: Refusal): string {
  switch (refusal.reason) {
    case 'not-listening':
      return `which hadn’t started listening on port ${refusal.port}`;
    case 'stopped':
      return `which ${STOPS[refusal.stop.by]}`;
    case 'wrong-port':
      return `where nothing listens on port ${refusal.port}`;
  }
}

function whyNoEndpoint(sending: Sending, { host }: FailureOf<'no-endpoint'>): Finding {
  const { request, service, world } = sending;
  const { endpoints, name, port } = request.service!;
  const node = world.host(host)!;
  const fault = service && whyServiceFails(world, service, node, port);
  const isExternal = service && endpoints !== 'none' && request.address !== service.spec.clusterIP;
  const policy =
    isExternal && !fault
      ? whyNoLocalPod(world, service, podsBehind(world, service), node)
      : undefined;
  // The Service's own finding would only repeat this one.
  const faults = fault?.because?.length ? fault.because : [fault ?? policy];
  return {
    text:
      endpoints === 'none'
        ? `The rules on ${host} had no endpoint for the Service ${name}, so they rejected the request.`
        : `The rules on ${host} had no local endpoint for the Service ${name}, so they dropped the request.`,
    place: `${host}/kube-proxy`,
    topic: 'services',
    because: service ? faults : whyStillRouted(sending),
    otherwise: `Read \`kubectl describe service ${name}\`.`,
  };
}

function whyCutOff(sending: Sending, target: PodTarget, stop: Stop | undefined): Finding {
  const { world } = sending;
  const { name } = target.pod.object.metadata;
  const text = stop
    ? `The request was cut off in flight by ${name}, which ${STOPS[stop.by]}.`
    : `${name} accepted the connection, and closed it without a complete response.`;
  const explanation: Explanation = stop
    ? explainStop(world, target, stop)
    : { otherwise: 'Check that the port speaks the client’s protocol, and read the pod’s log.' };
  return { text, mechanism: text, place: `Pod/${name}`, ...explanation };
}

function describeMismatch(sending: Sending, target: PodTarget): Finding {
  return {
    text: `${describeRoute(sending, target)}, which replied with something that the client couldn’t use.`,
    place: `Pod/${target.pod.object.metadata.name}`,
    otherwise: `Check whether port ${target.port} expects HTTP, HTTPS or another protocol.`,
  };
}

function whyNodeDead(sending: Sending, target: PodTarget): Finding {
  const { request, world } = sending;
  const { host } = target;
  const text = `${describeRoute(sending, target)} on ${host}, which was powered off.`;
  const node = request.service && findNode(world, host);
  const faults = node
    ? present([
        whyNotGivenUp(world, node),
        ...whyNotMarked(world, host),
        ...whyStillRouted(sending),
      ])
    : [];
  const remark = 'A dead node’s pods stay endpoints until the node controller marks it NotReady.';
  return {
    text,
    mechanism: text,
    remarks: [node && faults.length === 0 ? remark : undefined],
    place: host,
    topic: 'heartbeats',
    because: [whyOff(world, world.host(host)!), ...faults],
    otherwise: `${host} is on again.`,
  };
}

function whyDropped(sending: Sending, target: PodTarget): Finding {
  const { client, request, world } = sending;
  const entry = world.host(request.service?.node) ?? client;
  // A host's INPUT chain doesn't see the packets that it forwards to a pod.
  const toPod = whyBlocked(world, entry, world.host(target.host)!, target.port).filter(
    ({ topic }) => topic === 'network',
  );
  return {
    text: `${describeRoute(sending, target)} on ${target.host}, but packets were lost on the way.`,
    place: target.host,
    topic: 'network',
    because: [
      ...(entry === client ? [] : whyBlocked(world, client, entry, request.port)),
      ...toPod,
    ],
    otherwise: 'Look for packet loss or a firewall rule on the way.',
  };
}

function whySilent(sending: Sending, target: PodTarget): Finding[] {
  const { world } = sending;
  const pod = findLivePod(world, target);
  const because = firstOf(
    () => [whyOff(world, world.host(target.host)!)],
    () => [pod && (whyFrozen(world, pod) ?? whyPodFails(world, pod))],
    () => whyDropped(sending, target).because!,
  );
  const text = `${describeRoute(sending, target)}, which accepted the connection but didn’t answer.`;
  const place = `Pod/${target.pod.object.metadata.name}`;
  return [{ text, place, because, otherwise: 'Read the pod’s log.' }];
}

/** No pod with a network of its own got the request, so the hosts' rules take over. */
function whyHostFails({ client, request, service, world }: Sending): Finding[] {
  const { address, port, service: match } = request;
  if (!service || !match) return whyDialFails(world, client, `${address}:${port}`);
  const node = world.host(match.node)!;
  return firstOf(
    () => (node === client ? [] : [whyOff(world, node), ...whyBlocked(world, client, node, port)]),
    () => [whyServiceFails(world, service, node, match.port)],
  );
}
