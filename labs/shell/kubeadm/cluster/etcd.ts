/* Source: cmd/kubeadm/app/util/etcd/etcd.go, with the quorum check of kubernetes#138403 */
import { podKind } from '../../../cluster/api/index.ts';
import {
  EtcdClient,
  formatCallError,
  type CallOptions,
  type Member,
  type Reply,
} from '../../../cluster/client/etcd/index.ts';
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import { MILLISECOND, MINUTE, SECOND, sleep } from '../../../cluster/kernel/index.ts';
import type { Process, Task } from '../../../cluster/kernel/index.ts';
import { RpcError } from '../../../cluster/net/grpc/grpc.ts';
import { readCredentials, type Credentials } from '../../../cluster/net/tls/files.ts';
import { aggregate } from '../aggregate.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { resource, withRetry } from './client.ts';

const CALL_TIMEOUT_US = 2 * SECOND;
const RETRY_INTERVAL_US = 500 * MILLISECOND;
/** The default of `timeouts.etcdAPICall`. */
const RETRY_TIMEOUT_US = 2 * MINUTE;
const CLIENT_URLS = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

/**
 * Connects to a stacked etcd cluster. The initial endpoints come from etcd's mirror pods, and are
 * then replaced with those in etcd's own member list.
 */
export function* connectToEtcd(
  { process, machine }: Context,
  client: RestClient,
  certificatesDir: string,
  timeoutUs = RETRY_TIMEOUT_US,
): Task<EtcdCluster | KubeadmError> {
  const query = { labelSelector: 'component=etcd,tier=control-plane' };
  const pods = yield* withRetry(client, () => resource(client, podKind, 'kube-system').list(query));
  const context = 'could not retrieve the list of etcd endpoints';
  if (pods instanceof KubeadmError) return pods.wrap(context);
  const endpoints = pods.items.flatMap(({ metadata }) => metadata.annotations?.[CLIENT_URLS] ?? []);
  if (endpoints.length === 0) return new KubeadmError(`${context}: context deadline exceeded`);
  const tls = readCredentials((path) => machine.files.read(path), {
    caFile: `${certificatesDir}/etcd/ca.crt`,
    certFile: `${certificatesDir}/etcd/healthcheck-client.crt`,
    keyFile: `${certificatesDir}/etcd/healthcheck-client.key`,
  });
  if (typeof tls === 'string') {
    const what = `error creating etcd client for [${endpoints.join(' ')}] endpoints`;
    return new KubeadmError(`${what}: ${tls}`);
  }
  const cluster = new EtcdCluster(process, endpoints, tls, timeoutUs);
  return (yield* cluster.sync())?.wrap('error syncing endpoints with etcd') ?? cluster;
}

/** kubeadm's etcd client. It retries every call until the timeout, so changes are idempotent. */
export class EtcdCluster {
  readonly #process: Process;
  readonly #tls: Credentials;
  readonly #timeoutUs: number;
  #endpoints: readonly string[];

  constructor(process: Process, endpoints: readonly string[], tls: Credentials, timeoutUs: number) {
    this.#timeoutUs = timeoutUs;
    this.#process = process;
    this.#endpoints = endpoints;
    this.#tls = tls;
  }

  /** Replaces this client's endpoints with the client URLs of the voting members. */
  *sync(): Task<KubeadmError | undefined> {
    const members = yield* this.listMembers();
    if (members instanceof KubeadmError) return members;
    this.#endpoints = members.flatMap(({ isLearner, clientURLs }) => (isLearner ? [] : clientURLs));
    return undefined;
  }

  *listMembers(): Task<readonly Member[] | KubeadmError> {
    const reply = yield* this.#retry((client, options) => client.memberList(options));
    return reply instanceof KubeadmError ? reply : reply.members;
  }

  /**
   * Succeeds if a majority of members are healthy. An unreachable member is retried until the
   * timeout, even if the others already form a majority.
   */
  *checkHealth(): Task<KubeadmError | undefined> {
    const problems: string[] = [];
    for (const endpoint of this.#endpoints) {
      const status = yield* this.#retry((client, options) => client.status(endpoint, options));
      if (status instanceof KubeadmError) {
        problems.push(`the status of member ${endpoint} is not available: ${status.message}`);
      } else if (status.errors.length > 0) {
        problems.push(`member ${endpoint} is not healthy: ${status.errors.join(',')}`);
      }
    }
    const hasQuorum = problems.length * 2 < this.#endpoints.length;
    return hasQuorum ? undefined : new KubeadmError(aggregate(problems)!);
  }

  /** Adds an etcd learner, unless a member already has this peer URL. Returns all members. */
  *addLearner(peerUrl: string): Task<readonly Member[] | KubeadmError> {
    const reply = yield* this.#retry(function* (client, options) {
      const list = yield* client.memberList(options);
      if (list instanceof RpcError || findMember(list.members, peerUrl)) return list;
      return yield* client.memberAdd({ peerURLs: [peerUrl], isLearner: true }, options);
    });
    return reply instanceof KubeadmError ? reply : reply.members;
  }

  /** Waits for the learner to start and catch up, then makes it a voting member. */
  *promote(id: string): Task<KubeadmError | undefined> {
    const reply = yield* this.#retry(function* (client, options) {
      const list = yield* client.memberList(options);
      if (list instanceof RpcError) return list;
      const member = list.members.find(({ ID }) => ID === id);
      if (member === undefined) {
        return new KubeadmError(`failed to get member ${id} status: member ${id} not found`);
      }
      if (!member.isLearner) return list;
      if (member.name === '') return new KubeadmError(`the etcd member ${id} is not started`);
      return yield* client.memberPromote({ ID: id }, options);
    });
    return reply instanceof KubeadmError ? reply : yield* this.sync();
  }

  *remove(id: string): Task<KubeadmError | undefined> {
    const reply = yield* this.#retry(function* (client, options) {
      const list = yield* client.memberList(options);
      if (list instanceof RpcError || list.members.every(({ ID }) => ID !== id)) return list;
      return yield* client.memberRemove({ ID: id }, options);
    });
    return reply instanceof KubeadmError ? reply : undefined;
  }

  *#retry<T>(
    call: (client: EtcdClient, options: CallOptions) => Task<Reply<T> | KubeadmError>,
  ): Task<T | KubeadmError> {
    const process = this.#process;
    const warnings: string[] = [];
    const client = new EtcdClient(process, {
      endpoints: this.#endpoints,
      tls: this.#tls,
      loggerName: 'etcd-client',
      log: (line) => warnings.push(line),
    });
    const giveUpUs = process.nowUs + this.#timeoutUs;
    for (;;) {
      const deadlineUs = process.nowUs + CALL_TIMEOUT_US;
      const reply = yield* call(client, { deadlineUs });
      const result =
        reply instanceof RpcError
          ? new KubeadmError(formatCallError(reply, process.nowUs >= deadlineUs))
          : reply;
      for (const line of warnings.splice(0)) yield* process.warn(line);
      if (!(result instanceof KubeadmError) || process.nowUs >= giveUpUs) {
        client.close();
        return result;
      }
      yield* sleep(RETRY_INTERVAL_US);
    }
  }
}

export function findMember(members: readonly Member[], peerUrl: string): Member | undefined {
  return members.find(({ peerURLs }) => peerURLs[0] === peerUrl);
}
