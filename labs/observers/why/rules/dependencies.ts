/* Why a container exits when it can't reach a Service that its error names. */
import type { Pod, Service } from '../../../cluster/api/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { changesOf, keyOf, keyOfObject } from '../blame/objects.ts';
import { present, type Finding } from '../finding.ts';
import type { LoggedLine } from '../logs.ts';
import type { World } from '../world.ts';
import { whyCallFails, whyNoDns } from './dns.ts';
import { TRIED_TOO_EARLY } from './repairs.ts';
import { selectPods } from './services.ts';

const LOOKUP = /(?:bad address '|resolve host: |lookup |not found in upstream ")([\w-]+)(?![\w.-])/;
const CONNECTION = /connect to (?:remote host \()?([\w.-]+)/;

export function whyDependencyFails(
  world: World,
  pod: Pod,
  host: ObservedHost,
  { atUs, text: error }: LoggedLine,
): Finding | undefined {
  const { name, namespace = '' } = pod.metadata;
  const lookup = LOOKUP.exec(error)?.[1];
  const target = lookup ?? CONNECTION.exec(error)?.[1];
  if (!target) return undefined;
  const service = world
    .objects<Service>(`services/specs/${namespace}/`)
    .find(({ metadata, spec }) => [metadata.name, spec.clusterIP].includes(target));
  const called = service?.metadata.name ?? target;
  const [failure] = [
    ...(lookup && service ? whyNoDns(world, pod, host) : []),
    ...whyCallFails(world, namespace, called, host),
  ];
  if (failure || !service) return failure;
  const dns = lookup
    ? world.object<Service>(keyOf('Service', 'kube-system', 'kube-dns'))
    : undefined;
  if (!present([service, dns]).some((one) => hasChangedSince(world, one, atUs))) return undefined;
  const wait = `${name} is waiting for its restart back-off to end`;
  const text = `The Service ${called} works now, but ${wait}.`;
  return { text, mechanism: text, causes: [TRIED_TOO_EARLY] };
}

/** Whether a Service was written, or one of its pods became ready. */
function hasChangedSince(world: World, service: Service, sinceUs: number): boolean {
  const { selector } = service.spec;
  const readyTimesUs = (selector ? selectPods(world, service, { matchLabels: selector }) : [])
    .flatMap(({ status }) => status?.conditions ?? [])
    .filter(({ status, type }) => type === 'Ready' && status === 'True')
    .map(({ lastTransitionTime }) => world.timeOf(lastTransitionTime));
  const writtenUs = changesOf(world, keyOfObject(service)).at(-1)?.atUs ?? 0;
  return Math.max(writtenUs, ...readyTimesUs) > sinceUs;
}
