import {
  SECOND,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../labs/cluster/machine/index.ts';
import { EtcdClient, type Member } from '../../labs/cluster/client/etcd/index.ts';
import { RpcError } from '../../labs/cluster/net/grpc/grpc.ts';
import type { SimulatedCluster } from './cluster.ts';
import { peerUrlOf } from './member-unit.ts';

const TIMEOUT_US = 2 * SECOND;
const PAUSE_US = SECOND / 5;
/** The longest pause between two member replacements. */
const THINK_TIME_MAX_US = 6 * SECOND;

/**
 * Replaces members one at a time while faults are injected: removes a member, wipes its disk and
 * adds it back, sometimes as a learner that is promoted later. Each step is based on the current
 * member list and retried until it takes effect.
 */
export function administratorProgram(cluster: SimulatedCluster, untilUs: number): Program {
  return function* (process) {
    const { random } = process;
    for (;;) {
      yield* sleep(random.int(0, THINK_TIME_MAX_US));
      if (process.nowUs >= untilUs) return 0;
      yield* replace(cluster, process, random.pick(cluster.members));
    }
  };
}

function* replace(cluster: SimulatedCluster, process: Process, machine: Machine): Task<void> {
  const peerURL = peerUrlOf(cluster.specOf(machine));
  const findMember = (members: readonly Member[]): Member | undefined =>
    members.find(({ peerURLs }) => peerURLs.includes(peerURL));
  cluster.replacing = machine;
  yield* retryUntilDone(cluster, process, function* (client, members, options) {
    const member = findMember(members);
    if (member === undefined) return true;
    const running = cluster.processOf(machine);
    if (running !== undefined) cluster.leaving.add(running);
    yield* client.memberRemove({ ID: member.ID }, options);
    return false;
  });
  const isLearner = process.random.chance(0.5);
  let initialCluster = '';
  yield* retryUntilDone(cluster, process, function* (client, members, options) {
    const pairs = members.map(({ name, peerURLs }) => `${name || machine.name}=${peerURLs[0]}`);
    initialCluster = pairs.join(',');
    if (findMember(members) !== undefined) return true;
    yield* client.memberAdd({ peerURLs: [peerURL], isLearner }, options);
    return false;
  });
  cluster.wipe(machine, initialCluster);
  yield* retryUntilDone(cluster, process, function* (client, members, options) {
    const member = findMember(members);
    if (member === undefined || (member.name !== '' && !member.isLearner)) return true;
    // The member may have fetched a stale member list and adopted its old ID.
    const its = cluster.viewOf(machine)?.memberId;
    if (its !== undefined && its !== member.ID) cluster.wipe(machine, initialCluster);
    if (member.isLearner) yield* client.memberPromote({ ID: member.ID }, options);
    return false;
  });
  cluster.replacing = undefined;
}

/** Lists the members and runs `step`, repeating until `step` returns true. */
function* retryUntilDone(
  { endpoints }: SimulatedCluster,
  process: Process,
  step: (
    client: EtcdClient,
    members: readonly Member[],
    options: { readonly deadlineUs: number },
  ) => Task<boolean>,
): Task<void> {
  for (;;) {
    const client = new EtcdClient(process, { endpoints });
    const options = { deadlineUs: process.nowUs + TIMEOUT_US };
    const list = yield* client.memberList(options);
    const isDone = list instanceof RpcError ? false : yield* step(client, list.members, options);
    client.close();
    if (isDone) return;
    yield* sleep(PAUSE_US);
  }
}
