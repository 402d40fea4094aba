/*
 * The client that measures an API outage, for drills. It reads and writes one ConfigMap through
 * the load balancer, from the workstation.
 *
 * `tests/fidelity/drills` compares the same client's results with those from real clusters.
 */
import { restConfigOf } from '../../cluster/client/rest/kubeconfig.ts';
import { RestClient, type RestConfig } from '../../cluster/client/rest/rest.ts';
import {
  MILLISECOND,
  NullStream,
  SECOND,
  type HostTask,
  type Process,
  type Program,
} from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { SUPER_ADMIN } from '../../topology/kubernetes/index.ts';
import { probeProgram, type Probe, type Sample } from './probe.ts';

export const PERIOD_US = 400 * MILLISECOND;
/** The client's request timeout. */
export const LIMIT_US = 15 * SECOND;
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

export class ApiClient {
  readonly reads: Sample[] = [];
  readonly writes: Sample[] = [];
  readonly #cluster: Cluster;
  readonly #config: RestConfig;
  readonly #processes: Process[] = [];

  private constructor(cluster: Cluster) {
    const first = cluster.machine('cp-1');
    const server = `https://${first.addresses[0]}:6443`;
    this.#cluster = cluster;
    this.#config = restConfigOf(first, SUPER_ADMIN, 'client', { server }) as RestConfig;
  }

  /** Creates the ConfigMap, so the cluster must be healthy. */
  static *prepare(cluster: Cluster): HostTask<ApiClient> {
    const client = new ApiClient(cluster);
    const config = client.#config;
    client.#spawn(function* (process) {
      const body = { metadata: { name: 'client' }, data: {} };
      yield* new RestClient(process, config).request('POST', CONFIG_MAPS, { body });
      return 0;
    });
    yield* cluster.kernel.runTask(cluster.kernel.nowUs + SECOND);
    return client;
  }

  /** Sends one read and one write per period, half a period apart. */
  start(): void {
    const address =
      this.#cluster.topology.virtual?.address ?? this.#cluster.machine('lb').addresses[0]!;
    const path = `${CONFIG_MAPS}/client`;
    const common = { address, path, periodUs: PERIOD_US, limitUs: LIMIT_US };
    const body = (number: number): string => JSON.stringify({ data: { number: String(number) } });
    const read: Probe = { ...common, name: 'read', method: 'GET', offsetUs: 0 };
    const write: Probe = {
      ...common,
      name: 'write',
      method: 'PATCH',
      body,
      offsetUs: PERIOD_US / 2,
    };
    this.#spawn(probeProgram(read, this.#config, this.reads));
    this.#spawn(probeProgram(write, this.#config, this.writes));
  }

  stop(): void {
    for (const process of this.#processes.splice(0)) process.signal('SIGKILL');
  }

  #spawn(program: Program): void {
    const streams = [new NullStream(), new NullStream(), new NullStream()];
    const workstation = this.#cluster.machine('workstation');
    this.#processes.push(workstation.spawn({ program, argv: ['client'], streams }));
  }
}
