/* The clients behind a demo's charts. Each sends one request a second. */
import { restConfigOf } from '../../cluster/client/rest/kubeconfig.ts';
import { RestClient, RestError, type RestConfig } from '../../cluster/client/rest/rest.ts';
import { NullStream, SECOND, type Process, type Task } from '../../cluster/kernel/index.ts';
import { lookUpHost } from '../../cluster/net/dns/index.ts';
import { getHttp } from '../../cluster/net/http/get.ts';
import type { Health, MonitorName } from '../../demos/demo.ts';
import { SHOP_PORT } from '../../demos/shop.ts';
import { ClientRequests } from '../../observers/clients/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { machinesOf } from '../../topology/spec.ts';
import { LevelLog } from '../probe/level-log.ts';
import { repeatRequest, shortenError, type Send } from '../probe/repeat-request.ts';
import type { MonitorReport } from '../protocol/demo.ts';
import type { LevelChange } from '../protocol/history.ts';
import { SAMPLES_KEPT, type Sample } from '../protocol/incident.ts';

/** Short, so that a request that hangs is charted before the next one. */
const TIMEOUT_US = 0.9 * SECOND;
const QUICKLY = { up: 4, down: 4 };
/** If half of the app's pods are dead, this many requests rarely all have the same result. */
const SLOWLY = { up: 10, down: 15 };

const SENDERS: Readonly<Record<MonitorName, (cluster: Cluster) => Send>> = {
  api: readNamespace,
  app: requestShop,
  name: () => (process) => requestPage(process, 'shop'),
  ip: requestClusterIp,
};

export class Monitor {
  /** The routes of the `api` monitor's requests. */
  readonly requests: ClientRequests | undefined;
  readonly #name: MonitorName;
  readonly #levels: LevelLog;
  #samples: readonly Sample[] = [];

  /** @param usedUs returns when the reader last used a control */
  constructor(cluster: Cluster, name: MonitorName, usedUs: () => number) {
    this.#name = name;
    this.#levels = new LevelLog(name === 'app' ? SLOWLY : QUICKLY);
    const send = SENDERS[name](cluster);
    const program = repeatRequest(SECOND, send, (atUs, error, sentUs) => {
      const sample = { atUs, ...(error !== undefined && { error }) };
      this.#samples = [...this.#samples.slice(1 - SAMPLES_KEPT), sample];
      // The first request after an action stands for the time since, which nothing else measured.
      const fromUs = sentUs - usedUs() < SECOND ? Math.min(sentUs, usedUs()) : sentUs;
      this.#levels.add(fromUs, error !== undefined);
      this.requests?.finish(sentUs, error);
    });
    const streams = [new NullStream(), new NullStream(), new NullStream()];
    const options = { program, argv: ['client'], streams };
    if (name === 'api' || name === 'app') {
      const client = cluster.machine('workstation').spawn(options);
      if (name === 'api')
        this.requests = new ClientRequests(client, '/registry/namespaces/default');
    } else {
      const { host, isolation } = findClientContainer(cluster);
      host.spawn({ ...options, isolation: isolation! });
    }
  }

  get report(): MonitorReport {
    const { changes } = this.#levels;
    return { name: this.#name, health: healthOf(changes), samples: this.#samples, changes };
  }
}

export function healthOf(changes: readonly LevelChange[]): Health {
  const level = changes.at(-1)?.level;
  return level === 'down' ? 'Down' : level === 'partial' ? 'Degraded' : 'OK';
}

/** Sends what `kubectl get namespace default` does. The answer has to come from etcd. */
function readNamespace(cluster: Cluster): Send {
  const config = restConfigOf(cluster.machine('workstation'), '/root/.kube/config', 'monitor');
  return function* (process) {
    const client = new RestClient(process, config as RestConfig);
    const options = { timeoutUs: TIMEOUT_US };
    const answer = yield* client.request('GET', '/api/v1/namespaces/default', options);
    client.close();
    if (answer instanceof RestError) return shortenError(answer.reason);
    return answer.status < 300 ? undefined : `HTTP ${answer.status}`;
  };
}

/** Enters through the first worker that has power, as an ideal load balancer would. */
function requestShop(cluster: Cluster): Send {
  const workers = machinesOf(cluster.topology, 'worker');
  return function* (process) {
    const { address } = workers.find(({ name }) => cluster.machine(name).isOn) ?? workers[0]!;
    return yield* requestPage(process, `${address}:${SHOP_PORT}`);
  };
}

/** Looks the Service up once, before the reader can break DNS, and then keeps its ClusterIP. */
function requestClusterIp(): Send {
  let address: string | undefined;
  return function* (process) {
    if (address === undefined) {
      const found = yield* lookUpHost(process, 'shop');
      if (typeof found === 'string') return 'lookup failed';
      address = found[0]!;
    }
    return yield* requestPage(process, address);
  };
}

function* requestPage(process: Process, host: string): Task<string | undefined> {
  const answer = yield* getHttp(process, `http://${host}/`, TIMEOUT_US);
  if (typeof answer === 'string') return shortenError(answer);
  return answer.status === 200 ? undefined : `HTTP ${answer.status}`;
}

/** Only a pod has the cluster's DNS server in its resolv.conf. */
function findClientContainer(cluster: Cluster): Process {
  const found = machinesOf(cluster.topology, 'worker')
    .flatMap(({ name }) => [...cluster.machine(name).processes.values()])
    .find(({ argv, isolation }) => isolation !== undefined && argv[0] === 'sleep');
  if (!found) throw new Error('This monitor needs a pod that runs `sleep`.');
  return found;
}
