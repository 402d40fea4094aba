/* Which client's lists overload the API servers, or fill a priority level. */
import type { Pod } from '../../../cluster/api/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { NoteLog } from '../../inside/recording/note-log.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { isFinished } from '../../state/pod-status.ts';
import { describeObject, sourceOf } from '../blame/objects.ts';
import { blameWorkload } from '../blame/workloads.ts';
import type { Finding } from '../finding.ts';
import type { World } from '../world.ts';

/** A client that has been quiet for longer than an API server takes to restart has stopped. */
const RECENT_US = 90 * SECOND;
/** The CPUs that a client's lists must keep busy to be the reason. */
const HEAVY_CPUS = 0.2;

export function whyOverloaded(world: World, host?: ObservedHost): Finding | undefined {
  const loads = new Map<string, { cpus: number; pod: Pod | undefined }>();
  for (const [subject, all] of (world.kernel.journal as NoteLog).read('list')) {
    const [user = '', address] = subject.split(' ');
    if (/^system:(kube-|node:|apiserver)/.test(user)) continue;
    const notes = all.filter(({ atUs }) => atUs > world.kernel.nowUs - RECENT_US);
    const spanUs = Math.max(5 * SECOND, (notes.at(-1)?.atUs ?? 0) - (notes[0]?.atUs ?? 0));
    const pod = findClient(world, user, address);
    const client = pod ? describeObject(sourceOf(world, pod)) : user;
    const cpus = notes.reduce((sum, { note }) => sum + note.cpuUs, 0) / spanUs;
    loads.set(client, { cpus: cpus + (loads.get(client)?.cpus ?? 0), pod });
  }
  const [heaviest] = [...loads].sort(([, a], [, b]) => b.cpus - a.cpus);
  if (!heaviest || heaviest[1].cpus < HEAVY_CPUS) return undefined;
  const [client, { pod }] = heaviest;
  return {
    text: `Most of the load on the API comes from the list requests of ${client}.`,
    place: host && `${host.name}/kube-apiserver`,
    topic: 'overload',
    causes: [pod && blameWorkload(world, pod)],
    otherwise: 'Find what uses that identity, in the audit log if there is one.',
  };
}

/** Behind the load balancer, the address says nothing, but a ServiceAccount may have one user. */
function findClient(world: World, user: string, address: string | undefined): Pod | undefined {
  const pods = world.sources.stored
    .pods()
    .filter(
      (pod) =>
        !isFinished(pod) &&
        user === `system:serviceaccount:${pod.metadata.namespace}:${pod.spec.serviceAccountName}`,
    );
  const isOne = new Set(pods.map((pod) => sourceOf(world, pod).metadata.uid)).size === 1;
  return pods.find(({ status }) => status?.podIP === address) ?? (isOne ? pods[0] : undefined);
}

/** For API servers that answer, but make some requests wait. */
export function whyCongested(world: World): Finding | undefined {
  const servers = world.state.apiServers ?? [];
  const level = servers
    .flatMap(({ priorityLevels = [] }) => priorityLevels)
    .find(({ queued }) => queued > 0);
  const busy = servers.find(({ load }) => load?.cpu === 1);
  const load = (level || busy) && whyOverloaded(world);
  if (!load) return undefined;
  return {
    text: level
      ? `The priority level ${level.name} has no free seats.`
      : `The API server on ${busy!.host} has no CPU to spare.`,
    effect: level ? 'its requests queue or get a 429' : 'requests are slow',
    topic: 'overload',
    evidence: level && [
      'kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels',
      level.name,
    ],
    because: [load],
  };
}
