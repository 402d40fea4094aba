/* A demo's clients, which keep sending requests. */
import { restConfigOf } from '../../cluster/client/rest/kubeconfig.ts';
import { RestClient, RestError, type RestConfig } from '../../cluster/client/rest/rest.ts';
import { NullStream, SECOND } from '../../cluster/kernel/index.ts';
import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { lookUpHost } from '../../cluster/net/dns/index.ts';
import { getHttp } from '../../cluster/net/http/get.ts';
import type { MonitorName } from '../../demos/demo.ts';
import { SHOP_PORT } from '../../demos/shop.ts';
import type { ClientRequest } from '../../observers/clients/client-shape.ts';
import { followClient } from '../../observers/clients/index.ts';
import { proxyRulesOn } from '../../observers/state/services.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { machinesOf, type MachineSpec } from '../../topology/spec.ts';
import { repeatRequest, shortenError, type Send } from '../probe/repeat-request.ts';
import { SAMPLES_KEPT, type Sample } from '../protocol/incident.ts';

/** Short, so that a request that hangs is charted before the next one. */
const TIMEOUT_US = 0.9 * SECOND;

/** A write's dots take about this long to go round. */
const WRITE_PERIOD_US = 3_666_667;
/** `kubectl` reads one object and writes another, so that their messages can be told apart. */
const NAMESPACES = { api: 'default', write: 'kube-public' };

const SENDERS: Readonly<Record<MonitorName, (cluster: Cluster) => Send>> = {
  api: (cluster) => requestNamespace(cluster, 'GET', NAMESPACES.api),
  write: (cluster) => requestNamespace(cluster, 'PATCH', NAMESPACES.write),
  app: requestShop,
  name: () => (process) => requestPage(process, 'shop'),
  ip: requestClusterIp,
};

export interface MonitorReport {
  readonly name: MonitorName;
  readonly samples: readonly Sample[];
}

export class Monitor {
  readonly #name: MonitorName;
  #samples: readonly Sample[] = [];

  constructor(cluster: Cluster, name: MonitorName, onRequest: (request: ClientRequest) => void) {
    this.#name = name;
    const periodUs = name === 'write' ? WRITE_PERIOD_US : SECOND;
    const program = repeatRequest(periodUs, SENDERS[name](cluster), (atUs, error, sentUs) => {
      const result = error === undefined ? {} : { error };
      this.#samples = [...this.#samples.slice(1 - SAMPLES_KEPT), { atUs, ...result }];
      onRequest({ kind: name, sentUs, ...tap.finish(), ...result });
    });
    const namespace = name === 'write' ? NAMESPACES.write : NAMESPACES.api;
    const client = spawnClient(cluster, name, program);
    const tap = followClient(client, name, `/registry/namespaces/${namespace}`);
  }

  get report(): MonitorReport {
    return { name: this.#name, samples: this.#samples };
  }
}

function spawnClient(cluster: Cluster, name: MonitorName, program: Program): Process {
  const streams = [new NullStream(), new NullStream(), new NullStream()];
  const options = { program, argv: ['client'], streams };
  if (name !== 'name' && name !== 'ip') return cluster.machine('workstation').spawn(options);
  const { host, isolation } = findClientContainer(cluster);
  return host.spawn({ ...options, isolation: isolation! });
}

/** Sends what `kubectl get` or `kubectl annotate` does. The answer has to come from etcd. */
function requestNamespace(cluster: Cluster, method: 'GET' | 'PATCH', name: string): Send {
  const config = restConfigOf(cluster.machine('workstation'), '/root/.kube/config', 'monitor');
  return function* (process, n) {
    const client = new RestClient(process, config as RestConfig);
    const patch = {
      body: { metadata: { annotations: { writes: `${n}` } } },
      contentType: 'application/merge-patch+json',
    };
    const options = { timeoutUs: TIMEOUT_US, ...(method === 'PATCH' && patch) };
    const answer = yield* client.request(method, `/api/v1/namespaces/${name}`, options);
    client.close();
    if (answer instanceof RestError) return shortenError(answer.reason);
    return answer.status < 300 ? undefined : `HTTP ${answer.status}`;
  };
}

/** The first worker that can forward a request, which is what an ideal load balancer would pick. */
export function findEntry(cluster: Cluster): MachineSpec {
  const workers = machinesOf(cluster.topology, 'worker');
  const canForward = ({ name }: MachineSpec): boolean =>
    cluster.machine(name).isOn && proxyRulesOn(cluster.machine(name)) !== undefined;
  return workers.find(canForward) ?? workers[0]!;
}

function requestShop(cluster: Cluster): Send {
  return (process) => requestPage(process, `${findEntry(cluster).address}:${SHOP_PORT}`);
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
