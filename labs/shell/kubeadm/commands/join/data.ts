/* Source: cmd/kubeadm/app/cmd/join.go `joinData` */
import { decodeCertificates, encodeCertificate } from '../../../../cluster/api/index.ts';
import { RestClient } from '../../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { KubeadmError, type Context } from '../../cli/command.ts';
import { openClient, USER_AGENT } from '../../cluster/client.ts';
import { discover } from '../../cluster/discovery.ts';
import { fetchClusterConfiguration, fetchConfigMapKey } from '../../cluster/fetch-config.ts';
import type { NodeConfiguration } from '../../config/types.ts';
import { ADMIN_KUBECONFIG, type JoinConfiguration } from './configuration.ts';

/** The state of a join once discovery has finished. */
export interface JoinState {
  readonly context: Context;
  readonly join: JoinConfiguration;
  /** Authenticates with the bootstrap token, or with admin.conf if discovery was skipped. */
  readonly client: RestClient;
  /** The cluster's CA, as PEM. */
  readonly authority: string;
  readonly config: NodeConfiguration;
  /** The cluster's KubeletConfiguration, as YAML. */
  readonly kubelet: string;
}

/** Data shared by the join phases. The first phase to run triggers discovery. */
export class JoinData {
  readonly context: Context;
  readonly join: JoinConfiguration;
  #joining: JoinState | undefined;

  constructor(context: Context, join: JoinConfiguration) {
    this.context = context;
    this.join = join;
  }

  get hasLocalEtcd(): boolean {
    return this.#joining?.config.cluster.etcd.local !== undefined;
  }

  *connect(): Task<JoinState | KubeadmError> {
    if (this.#joining) return this.#joining;
    const { context, join } = this;
    const access = yield* this.#gainAccess();
    if (access instanceof KubeadmError) return access;
    const failed = 'unable to fetch the kubeadm-config ConfigMap';
    const cluster = yield* fetchClusterConfiguration(context, access.client, 'preflight');
    if (cluster instanceof KubeadmError) return cluster.wrap(failed);
    const kubelet = yield* fetchConfigMapKey(access.client, 'kubelet-config', 'kubelet');
    if (kubelet instanceof KubeadmError) {
      return kubelet.wrap(`${failed}: failed to get component configs`);
    }
    const { localAPIEndpoint, nodeRegistration } = join;
    const config = { cluster, localAPIEndpoint, nodeRegistration };
    this.#joining = { context, join, ...access, config, kubelet };
    return this.#joining;
  }

  *#gainAccess(): Task<Pick<JoinState, 'client' | 'authority'> | KubeadmError> {
    const { context, join } = this;
    if (join.discovery === undefined) {
      const client = openClient(context, ADMIN_KUBECONFIG);
      if (client instanceof KubeadmError) return client;
      return { client, authority: client.config.authorities.map(encodeCertificate).join('') };
    }
    const found = yield* discover(context.process, join.discovery);
    if (found instanceof KubeadmError) {
      return found.wrap("couldn't validate the identity of the API Server");
    }
    const client = new RestClient(context.process, {
      server: found.server,
      userAgent: USER_AGENT,
      authorities: decodeCertificates(found.authority),
      isInsecure: false,
      token: join.tlsBootstrapToken,
    });
    return { client, authority: found.authority };
  }
}
