import type { HostTask } from '../cluster/kernel/index.ts';
import { hostsOf, type HostRole } from '../designer/design.ts';
import type { Failure } from '../designer/failures.ts';
import type { BlockedDrain } from '../designer/results.ts';
import type { ClusterState } from '../observers/state/state-shape.ts';
import type { ApiClient } from '../host/probe/api-client.ts';
import { drain, drainEach } from './drain.ts';
import type { DrillCluster } from './drill-cluster.ts';
import type { WorkloadWatch } from './workload-watch.ts';

/** Long enough for the load balancer and the API servers to stop using a host that's off. */
const MAINTENANCE_S = 60;
/** The client needs a moment to resolve the load balancer's address, as a real one has by then. */
const WARM_UP_S = 2;

export interface CausedFailure {
  readonly lost: readonly string[];
  readonly blockedDrains: readonly BlockedDrain[];
  readonly commands: readonly string[];
  /** The cluster just before the failure, and its time. */
  readonly before: ClusterState;
  readonly startUs: number;
}

/** Does any maintenance that comes first, then starts the client and causes the failure. */
export function* causeFailure(
  lab: DrillCluster,
  failure: Failure,
  watch: WorkloadWatch,
  client: ApiClient,
): HostTask<CausedFailure> {
  if (failure.kind === 'drain') {
    const before = lab.readState();
    const drained = yield* drainEach(lab, watch);
    // The drains used the API throughout, so the client only has to confirm that it still works.
    client.start();
    return { ...drained, lost: [], before, startUs: lab.nowUs };
  }
  const { blockedDrains, maintained } = yield* beginMaintenance(lab, failure, watch);
  client.start();
  yield* lab.wait(WARM_UP_S);
  const [before, startUs] = [lab.readState(), lab.nowUs];
  const { command, hosts } = chooseTarget(lab, failure, watch, maintained);
  if (failure.kind === 'partition') watch.isolate(failure.zone);
  yield* lab.run(command);
  const isOff = (host: string): boolean => !lab.cluster.machine(host).isOn;
  const lost = [...maintained.filter(isOff), ...hosts];
  return { lost, blockedDrains, commands: lab.commands, before, startUs };
}

function* beginMaintenance(
  lab: DrillCluster,
  failure: Failure,
  watch: WorkloadWatch,
): HostTask<{ maintained: string[]; blockedDrains: BlockedDrain[] }> {
  if (failure.kind !== 'maintenance') return { maintained: [], blockedDrains: [] };
  if (failure.role === 'worker') {
    const node = watch.findWorstNode([]);
    const blockedDrains = yield* drain(lab, watch, node);
    watch.forgetPast();
    return { maintained: [node], blockedDrains };
  }
  const worst = findWorstHost(lab, failure.role, []);
  const { name } = hostsOf(lab.design, failure.role).findLast((host) => host.name !== worst)!;
  yield* lab.run(`lab power-off ${name}`);
  yield* lab.wait(MAINTENANCE_S);
  return { maintained: [name], blockedDrains: [] };
}

function chooseTarget(
  lab: DrillCluster,
  failure: Exclude<Failure, { kind: 'drain' }>,
  watch: WorkloadWatch,
  maintained: readonly string[],
): { command: string; hosts: string[] } {
  if (failure.kind === 'host' || failure.kind === 'maintenance') {
    const named = failure.kind === 'host' ? failure.host : undefined;
    const host =
      named ??
      (failure.role === 'worker'
        ? watch.findWorstNode(maintained)
        : findWorstHost(lab, failure.role, maintained));
    return { command: `lab power-off ${host}`, hosts: [host] };
  }
  const zoned = hostsOf(lab.design).filter(({ zone }) => zone !== undefined);
  const inside = zoned.flatMap(({ name, zone }) => (zone === failure.zone ? name : []));
  if (failure.kind === 'zone') return { command: `lab zone-off ${failure.zone}`, hosts: inside };
  const outside = [
    'workstation',
    ...zoned.flatMap(({ name }) => (inside.includes(name) ? [] : name)),
  ];
  const loops = `for a in ${inside.join(' ')}; do for b in ${outside.join(' ')}; do`;
  return { command: `${loops} lab partition $a $b; done; done`, hosts: [] };
}

/** The host that leads etcd or holds the VIP, since losing it takes an election as well. */
function findWorstHost(lab: DrillCluster, role: HostRole, except: readonly string[]): string {
  const names = hostsOf(lab.design, role).flatMap(({ name }) =>
    except.includes(name) ? [] : name,
  );
  const leader = lab
    .readState()
    .components.find(
      (one) =>
        one.role === 'leader' &&
        ['etcd', 'keepalived'].includes(one.name) &&
        names.includes(one.host),
    );
  return leader?.host ?? names[0]!;
}
