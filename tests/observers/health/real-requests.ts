/* The observer's oracle. Each request has its own connection, and fails if it takes a second. */
import { EtcdClient } from '../../../labs/cluster/client/etcd/index.ts';
import { restConfigOf } from '../../../labs/cluster/client/rest/kubeconfig.ts';
import { RestClient, RestError, type RestConfig } from '../../../labs/cluster/client/rest/rest.ts';
import { NullStream, SECOND, type Process, type Task } from '../../../labs/cluster/kernel/index.ts';
import { RpcError } from '../../../labs/cluster/net/grpc/grpc.ts';
import { getHttp } from '../../../labs/cluster/net/http/get.ts';
import type { Cluster } from '../../../labs/topology/cluster.ts';
import { machinesOf } from '../../../labs/topology/spec.ts';
import { ADMIN_KUBECONFIG } from '../../../labs/observers/state/configured-servers.ts';
import { SHOP_PORT } from './health-lab.ts';

export interface Result {
  readonly isWrite: boolean;
  /** Set when the answer arrives. */
  isOk: boolean;
}

/** Sends request number `n`. */
export type Client = (n: number) => Result;

const TIMEOUT_US = SECOND;

function send(
  cluster: Cluster,
  isWrite: boolean,
  request: (process: Process) => Task<boolean>,
): Result {
  const result = { isWrite, isOk: false };
  cluster.machine('workstation').spawn({
    argv: ['client'],
    streams: [new NullStream(), new NullStream(), new NullStream()],
    *program(process) {
      result.isOk = (yield* request(process)) && process.nowUs - process.startedAtUs <= TIMEOUT_US;
      return 0;
    },
  });
  return result;
}

/** Two reads alternate with two writes, so that every API server gets both. */
export function apiClient(cluster: Cluster): Client {
  const config = restConfigOf(
    cluster.machine('workstation'),
    ADMIN_KUBECONFIG,
    'test',
  ) as RestConfig;
  return (n) => {
    const isWrite = n % 4 >= 2;
    return send(cluster, isWrite, function* (process) {
      const client = new RestClient(process, config);
      const body = { metadata: { name: `request-${n}` } };
      const answer = yield* isWrite
        ? client.request('POST', '/api/v1/namespaces/default/configmaps', {
            body,
            timeoutUs: TIMEOUT_US,
          })
        : client.request('GET', '/api/v1/namespaces/default', { timeoutUs: TIMEOUT_US });
      client.close();
      return !(answer instanceof RestError) && answer.status < 300;
    });
  };
}

/**
 * Takes turns among the workers on which kube-proxy has started since they were powered on, unless
 * `findEntry` names one.
 */
export function shopClient(cluster: Cluster, findEntry?: () => string): Client {
  const workers = machinesOf(cluster.topology, 'worker').map(({ name }) => cluster.machine(name));
  return (n) => {
    const live = workers.filter(({ netns }) => netns.filter.translations.size > 0);
    const name = findEntry?.() ?? (live[n % live.length] ?? workers[0]!).name;
    return send(cluster, false, function* (process) {
      const answer = yield* getHttp(process, `http://${name}:${SHOP_PORT}/`, TIMEOUT_US);
      return typeof answer !== 'string' && answer.status === 200;
    });
  };
}

export function etcdClient(cluster: Cluster): Client {
  const endpoints = machinesOf(cluster.topology, 'etcd').map(
    ({ address }) => `http://${address}:2379`,
  );
  return (n) =>
    send(cluster, true, function* (process) {
      const deadlineUs = process.nowUs + TIMEOUT_US;
      const client = new EtcdClient(process, { endpoints });
      return !(
        (yield* client.put({ key: 'n', value: `${n}` }, { deadlineUs })) instanceof RpcError
      );
    });
}
