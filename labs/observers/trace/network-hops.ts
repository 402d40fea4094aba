import type { ClusterState } from '../state/state-shape.ts';
import { formatCall, type Call } from './call.ts';
import { formatDial, isOverdue } from './connection-hops.ts';
import { blockedHop, dialErrors, makeHop, programOf } from './hop.ts';
import type { Dial, Lookup, Recorder } from './recorder.ts';
import type { TraceHop, TracePoint } from './trace-shape.ts';

/** The first DNS lookup and the first connection to an application. */
export function networkHops(
  { dials, lookups, requests }: Recorder,
  state: ClusterState | undefined,
): TraceHop[] {
  const dial = dials.find(({ server }) => server === 'application');
  const client = (dial ?? lookups[0])?.process;
  const call = requests.find(({ route }) => route[0] === client);
  const hops = [
    ...lookupHops(
      lookups.filter(({ process }) => process === client),
      state,
    ),
    ...(dial ? requestHops(dial, call, state) : []),
  ];
  return state ? hops.map((hop) => ({ ...hop, view: 'network' })) : hops;
}

function routeOf(attempt: Dial | Lookup, state: ClusterState | undefined) {
  const { process, reached, wanted } = attempt;
  const host = process.host.name;
  // A NodePort is translated on the node that receives it, so only the connection knows the target.
  const peer =
    'result' in attempt && typeof attempt.result === 'object' ? attempt.result.peer : undefined;
  const target = peer ? { address: peer.localAddress, port: peer.localPort } : reached;
  const service = state?.services.find(({ clusterIP }) => clusterIP === wanted.address);
  // Pods on the host network share their node's address, so it identifies none of them.
  const isPodIp = process.kernel.network.routerTo(target.address) !== undefined;
  const pod = isPodIp ? state?.pods.find(({ ip }) => ip === target.address) : undefined;
  const path: TracePoint[] = [{ type: 'requests', host }];
  if (service)
    path.push({ type: 'rules', node: host, namespace: service.namespace, name: service.name });
  if (pod) path.push({ type: 'pod', namespace: pod.namespace, name: pod.name });
  return { host, path, pod, service, target };
}

/** A resolver tries each search domain and both address families. All of that is one hop. */
function lookupHops(lookups: readonly Lookup[], state: ClusterState | undefined): TraceHop[] {
  const found = lookups.find(({ response }) => response?.answers.length);
  const shown = found ?? lookups[0];
  if (!shown || (!found && !isOverdue(shown.process))) return [];
  const { path, pod } = routeOf(shown, state);
  const name = shown.query.question.name.replace(/\.$/, '');
  const server = pod?.name.startsWith('coredns')
    ? 'CoreDNS'
    : `The DNS server at ${shown.wanted.address}`;
  const lines = lookups.map(
    (one) => `${one.query.question.type} ${one.query.question.name} → ${answerOf(one)}`,
  );
  if (found)
    return [makeHop(path, `${server} resolves ${name} to ${answerOf(found)}.`, lines, path.at(-1))];
  const outcome = shown.response
    ? `has no record for ${name} (${shown.response.code})`
    : "doesn't respond";
  return [blockedHop(path, `${server} ${outcome}.`, lines)];
}

function answerOf({ response }: Lookup): string {
  if (!response) return 'no response';
  return response.answers.map(({ data }) => data).join(', ') || response.code;
}

function requestHops(
  dial: Dial,
  call: Call | undefined,
  state: ClusterState | undefined,
): TraceHop[] {
  const { process, result, wanted } = dial;
  const { host, path, pod, service, target } = routeOf(dial, state);
  const lines = [formatDial(dial)];
  const destination = service
    ? `the ClusterIP of Service ${service.name}`
    : `${wanted.address}:${wanted.port}`;
  const hops = [
    makeHop(
      path.slice(0, 2),
      `${programOf(process)} on ${host} connects to ${destination}.`,
      lines,
    ),
  ];
  // kube-proxy rejects a Service without endpoints by sending the client to port 0.
  if (target.port !== 0 && target.address !== wanted.address && (service || pod)) {
    const where = service ? ` on ${host}` : '';
    const text = `An iptables rule${where} rewrites the destination to ${target.address}.`;
    const dnat = `DNAT ${wanted.address}:${wanted.port} → ${target.address}:${target.port}`;
    hops.push(makeHop(path.slice(1), text, [dnat]));
  } else if (service) {
    const text =
      target.port === 0
        ? `The rules on ${host} list no endpoints, so they reject the connection.`
        : `${host} has no iptables rule that forwards this address and port.`;
    return [...hops, blockedHop(path, text, lines)];
  }
  const server = pod ? `Pod ${pod.name}` : target.address;
  if (typeof result === 'object' && (!call || call.status)) {
    const text = `${server} ${call ? `responds with ${call.status}` : 'accepts the connection'}.`;
    hops.push(makeHop(path.toReversed(), text, call ? [formatCall(call)] : lines));
  } else if (isOverdue(process)) {
    hops.push(blockedHop(path, `${server} ${failureOf(result, target.port)}.`, lines));
  }
  return hops;
}

function failureOf(result: Dial['result'], port: number): string {
  if (result === 'ECONNREFUSED') return `refuses the connection on port ${port}`;
  return typeof result === 'string' ? `can't be reached: ${dialErrors[result]}` : "doesn't respond";
}
