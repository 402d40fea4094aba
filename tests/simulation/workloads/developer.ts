import {
  daemonSetKind,
  deploymentKind,
  podDisruptionBudgetKind,
  podKind,
  serviceKind,
} from '../../../labs/cluster/api/index.ts';
import { runConcurrently } from '../../../labs/cluster/client/pod-control/index.ts';
import { isFailure } from '../../../labs/cluster/client/rest/resource.ts';
import {
  MILLISECOND,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import {
  makeBudget,
  makeDaemonSet,
  makeDeployment,
  makeService,
  ServerClient,
} from './workloads.ts';

const APPS = ['a', 'b', 'c'];
const THINK_TIME_MAX_US = 2_500 * MILLISECOND;

/**
 * Makes a random change every second or two: creates, scales, updates and deletes workloads,
 * Services and PodDisruptionBudgets, and evicts or deletes pods. Failed requests aren't retried.
 */
export function developerProgram(servers: readonly string[], untilUs: number): Program {
  return function* (process) {
    for (let number = 1; process.nowUs < untilUs; number++) {
      yield* sleep(process.random.int(0, THINK_TIME_MAX_US));
      yield* changeWorkload(process, servers, number);
    }
    return 0;
  };
}

function* changeWorkload(process: Process, servers: readonly string[], number: number): Task<void> {
  const { random } = process;
  const server = new ServerClient(process, random.pick(servers), 'developer');
  const app = random.pick(APPS);
  const deployments = server.of(deploymentKind);
  const roll = random.int(0, 20);
  if (roll < 6) {
    yield* deployments.create(makeDeployment(app, random.int(1, 4)));
    if (random.chance(0.6)) yield* server.of(podDisruptionBudgetKind).create(makeBudget(app, 1));
  } else if (roll < 9) {
    yield* deployments.patch(app, { spec: { replicas: random.int(0, 5) } });
  } else if (roll < 11) {
    const env = [{ name: 'VERSION', value: String(number) }];
    const spec = { containers: [{ name: 'web', env }] };
    yield* deployments.patch(app, { spec: { template: { spec } } }, 'strategic');
  } else if (roll < 13) {
    const propagationPolicy = random.pick(['Background', 'Foreground']);
    yield* deployments.delete(app, { propagationPolicy });
    yield* server.of(podDisruptionBudgetKind).delete(app);
  } else if (roll < 14) yield* server.of(daemonSetKind).create(makeDaemonSet('agent'));
  else if (roll < 15) yield* server.of(daemonSetKind).delete('agent');
  else if (roll < 17) yield* makeTwoServices(process, servers, app, number);
  else if (roll < 18) yield* server.of(serviceKind).delete(`s${random.int(1, number)}-0`);
  else yield* removePod(server, random.chance(0.7));
  server.client.close();
}

/**
 * Creates two Services concurrently on different API servers. They often request the same cluster
 * IP or node port, and only one may get it.
 */
function* makeTwoServices(
  process: Process,
  servers: readonly string[],
  app: string,
  number: number,
): Task<void> {
  const [clusterIP, nodePort] = [`10.96.0.${100 + (number % 100)}`, 30_000 + (number % 100)];
  const asked = process.random.pick([{}, { clusterIP }, { nodePort }]);
  const makers = servers.slice(0, 2).map(function* (via, at): Task<void> {
    const server = new ServerClient(process, via, 'developer');
    yield* server.of(serviceKind).create(makeService(`s${number}-${at}`, app, asked));
    server.client.close();
  });
  yield* runConcurrently(process, makers);
}

function* removePod(server: ServerClient, usesEviction: boolean): Task<void> {
  const pods = server.of(podKind);
  const list = yield* pods.list();
  if (isFailure(list) || !('items' in list) || list.items.length === 0) return;
  const { name = '' } = server.client.process.random.pick(list.items).metadata;
  if (!usesEviction) {
    yield* pods.delete(name);
    return;
  }
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  yield* server.client.request('POST', `${pods.path}/${name}/eviction`, { body });
}
