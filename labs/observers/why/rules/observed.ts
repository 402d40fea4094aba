/*
 * The safety net under the other rules. Before a subject is called healthy, these ask the diagram's
 * state and the health observer, and report what those see even if they can't name a cause.
 */
import type { KubeObject, Pod, Service } from '../../../cluster/api/index.ts';
import { formatReason } from '../../account/wording.ts';
import { chooseApp } from '../../health/choose-app.ts';
import { EtcdMembers } from '../../health/etcd.ts';
import type { ServiceHealth } from '../../health/health-shape.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { ComponentName, ConnectionState } from '../../state/state-shape.ts';
import { changesOf, describeObject, describeWrite, keyOfObject } from '../blame/objects.ts';
import { distinct, present, type Finding, type Findings } from '../finding.ts';
import { whyGone } from '../past/deletions.ts';
import { capitalize } from '../statement.ts';
import type { World } from '../world.ts';
import { whyNoApi } from './api-clients.ts';
import { whyNotTrusted } from './api-requests.ts';
import { KubeconfigFile } from './kubeconfigs.ts';
import { whyBlocked } from './network.ts';
import { nameOf, titleOf } from './processes.ts';
import { whyLeaderLost } from './quorum.ts';
import { checkRequests, whyFrozen } from './service-rules.ts';
import { whyServiceFails } from './services.ts';

const otherwise = 'None of the lab’s rules explains why.';
const FAILURES: Readonly<Record<string, string>> = {
  down: 'Requests',
  partial: 'Some requests',
  'read-only': 'Writes',
};

function report(
  health: ServiceHealth | undefined,
  what: string,
  because: Findings = [],
): Finding | undefined {
  const which = health && FAILURES[health.level];
  if (!which) return undefined;
  return {
    text: `${which} to ${what} fail.`,
    detail: formatReason(health),
    place: health.subject,
    because,
    otherwise,
  };
}

export function observeApi(world: World): Finding | undefined {
  const distrust = whyNotTrusted(world, new KubeconfigFile(world, world.workstation));
  const path = whyNoApi(world, world.workstation, 'kubectl');
  return report(world.health.api, 'the API', [...path, distrust]);
}

/** For a host or a component that the sentence under the diagram blames. */
export function observeBlamed(world: World, subject: string): Finding | undefined {
  const { api, app } = world.health;
  if (api?.subject === subject) return observeApi(world);
  return app?.subject === subject ? observeApp(world) : undefined;
}

export function observeComponent(world: World, host: ObservedHost, name: ComponentName): Findings {
  const place = `${host.name}/${name}`;
  const blocked = distinct(
    world.state.connections
      .filter(({ from, to }) => [from, to].some((end) => `${end.host}/${end.name}` === place))
      .map((connection) => observeConnection(world, host, connection)),
  );
  if (blocked.length > 0) return blocked;
  const { problem, status = 'absent' } = world.component(host, name) ?? {};
  if (problem || status !== 'running') {
    const text = `${titleOf(host, name)} has the status “${problem ?? status}”.`;
    return [{ text, place, otherwise }];
  }
  const member = name === 'etcd' ? host.process(name) : undefined;
  const outcome = member && new EtcdMembers(world.cluster).check(member);
  const lost = outcome?.isElecting ? whyLeaderLost(world, host) : undefined;
  return [report(outcome, nameOf(host, name), [lost]) ?? observeBlamed(world, place)];
}

function observeConnection(
  world: World,
  host: ObservedHost,
  { from, status, to }: ConnectionState,
): Finding | undefined {
  const [client, server] = [world.host(from.host), world.host(to.host)];
  if ((status !== 'blocked' && status !== 'slow') || !client || !server) return undefined;
  const isPeer = from.name === to.name;
  const ports = { etcd: isPeer ? 2380 : 2379, kubelet: 10_250, keepalived: 0 };
  const port = ports[to.name as keyof typeof ports] ?? 6443;
  // The firewall at the other end is that host's fault.
  const because = [
    ...whyBlocked(world, client, server, port),
    ...(isPeer ? whyBlocked(world, server, client, port) : []),
  ].filter(({ place, topic }) => topic !== 'firewall' || place === host.name);
  if (because.length === 0 || to.name === 'kubectl') return undefined;
  const title = from.name === 'kubectl' ? 'kubectl' : titleOf(client, from.name);
  const verb = status === 'slow' ? 'has a poor connection to' : 'can’t reach';
  const text = `${title} ${verb} ${nameOf(server, to.name)}.`;
  return { text, place: `${to.host}/${to.name}`, because };
}

function findApp({ kernel, sources }: World) {
  return chooseApp(sources.stored, kernel);
}

function observeApp(world: World): Finding | undefined {
  const [{ app: health }, app] = [world.health, findApp(world)];
  if (!app || !health || !FAILURES[health.level]) return undefined;
  const { lostService, name, service } = app;
  if (lostService) return whyServiceLost(world, name, lostService);
  const routed = service && (whyServiceFails(world, service) ?? observeService(world, service));
  // The sample web server has no Service, and listens on its node's port 80.
  const node = world.host(health.subject);
  return routed ?? report(health, name, node && whyBlocked(world, world.workstation, node, 80));
}

export function whyServiceLost(world: World, app: string, service: Service): Finding {
  const key = keyOfObject(service);
  if (!world.has(key)) {
    const text = `No Service sends requests to the pods of ${app}.`;
    return { text, topic: 'services', because: [whyGone(world, key)], otherwise };
  }
  return {
    text: `After an edit, ${describeObject(service)} no longer sends requests to the pods of ${app}.`,
    place: `Service/${service.metadata.name}`,
    topic: 'services',
    causes: [describeWrite(changesOf(world, key).at(-1))],
    otherwise,
  };
}

function observeService(world: World, service: Service): Finding | undefined {
  // The lab's add-ons don't open all of their ports.
  const { ports = [] } = service.spec;
  const checked = service.metadata.namespace === 'kube-system' ? ports.slice(0, 1) : ports;
  const findings = checked.map(({ nodePort, port }) => {
    const nodes = world.hostsOf('kube-proxy').filter(({ role }) => nodePort && role === 'worker');
    const blocked = nodes.flatMap((node) => whyBlocked(world, world.workstation, node, nodePort!));
    return (
      whyServiceFails(world, service, undefined, port) ??
      report(checkRequests(world, service, undefined, port), describeObject(service), blocked)
    );
  });
  return present(findings)[0];
}

function observePod(world: World, pod: Pod): Finding | undefined {
  const { isReady, isRunning, name, node, status } = world.podState(pod);
  if (status === 'Completed') return undefined;
  const place = `Pod/${name}`;
  const host = world.host(node);
  if (!isReady) return { text: `${name} is ${status}, and not ready.`, place, otherwise };
  const frozen = whyFrozen(world, pod);
  if (frozen) return frozen;
  if (!isRunning || !host) {
    const text = `The API lists ${name} as ready, but none of its containers is running.`;
    return { text, place, otherwise };
  }
  if (!pod.spec.hostNetwork || pod.metadata.namespace === 'kube-system') return undefined;
  const because = [...host.machine.netns.listeners]
    .filter(([, { process }]) => host.podOf(process) === name)
    .flatMap(([port]) => whyBlocked(world, world.workstation, host, port));
  const text = `${name} is ready, but the workstation can’t reach its port on ${node}.`;
  return because.length > 0 ? { text, place, because } : undefined;
}

export function observeObject(world: World, object: KubeObject): Finding | undefined {
  const { kind, metadata } = object;
  if (kind === 'Service') return observeService(world, object as Service);
  if (kind === 'Pod') {
    const pod = world.sources.stored.pods().find((one) => one.metadata.uid === metadata.uid);
    return pod && observePod(world, pod);
  }
  const state = world.state.workloads.find(
    (one) =>
      one.kind === kind && one.name === metadata.name && one.namespace === metadata.namespace,
  );
  if (!state) return undefined;
  const { desired = 0, job, name, problem, ready } = state;
  const title = capitalize(describeObject(object));
  const place = `${kind}/${name}`;
  if (problem) return { text: `${title} reports ${problem}.`, place, otherwise };
  if (!job && ready < desired)
    return { text: `${title} has ${ready} of ${desired} pods ready.`, place, otherwise };
  const failure = findApp(world)?.object.metadata.uid === metadata.uid && observeApp(world);
  const text = `${title} has its desired replicas, but that isn’t enough to serve its requests.`;
  return failure ? { text, place, because: [failure] } : undefined;
}
