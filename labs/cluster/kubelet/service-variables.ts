import { serviceKind, type Pod, type Service } from '../api/index.ts';
import { Informer } from '../client/informer/informer.ts';
import type { RestClient } from '../client/rest/rest.ts';
import {
  after,
  select,
  SECOND,
  type Environment,
  type Process,
  type Task,
} from '../kernel/index.ts';
import type { Klog } from '../logging/klog.ts';

/** How long a container start waits for the Service informer to sync. */
const SYNC_TIMEOUT_US = SECOND;

/**
 * Provides the environment variables for the Services in a pod's namespace. Pods in every namespace
 * also get the variables for the API server (`KUBERNETES_SERVICE_HOST`).
 *
 * They're computed when a container starts, so they miss Services created later. That's why most
 * applications use DNS instead.
 *
 * Unlike upstream, some pods get no variables: static pods, kube-proxy, and host-network pods in
 * kube-system that have no service account. This way most kubelets needn't watch Services. The
 * extra requests would also change the generated names in labs saved in record format 1.
 *
 * Source: pkg/kubelet/envvars/envvars.go `FromServices`; kubelet_pods.go `getServiceEnvVarMap`
 */
export class ServiceVariables {
  readonly #process: Process;
  readonly #client: RestClient | undefined;
  readonly #log: Klog;
  #services: Informer<Service> | undefined;

  constructor(process: Process, client: RestClient | undefined, log: Klog) {
    this.#process = process;
    this.#client = client;
    this.#log = log;
  }

  /** Returns an error message if the Service informer hasn't synced yet. */
  *of({ metadata, spec }: Pod): Task<Environment | string> {
    const hasOwnAccount = !['default', 'kube-proxy'].includes(spec.serviceAccountName ?? 'default');
    const isHostAddOn = spec.hostNetwork && metadata.namespace === 'kube-system' && !hasOwnAccount;
    if (isHostAddOn || this.#client === undefined) return {};
    this.#services ??= new Informer(this.#process, this.#client, serviceKind, { log: this.#log });
    const services = this.#services;
    if (!services.hasSynced) {
      const synced = this.#process.go(services.synced());
      yield* select({ synced: synced.done, late: after(SYNC_TIMEOUT_US) });
    }
    if (!services.hasSynced) {
      return 'services have not yet been read at least once, cannot construct envvars';
    }
    const own = services.lister.list(metadata.namespace);
    const api = services.lister.get('kubernetes', 'default');
    const chosen = (spec.enableServiceLinks ?? true) ? own : [];
    const variables: Record<string, string> = {};
    for (const service of new Set([...(api ? [api] : []), ...chosen])) {
      Object.assign(variables, variablesOf(service));
    }
    return variables;
  }
}

function variablesOf({ metadata, spec }: Service): Environment {
  const { clusterIP = '', ports = [] } = spec;
  const [first] = ports;
  if (clusterIP === '' || clusterIP === 'None' || !first) return {};
  const nameOf = (text: string): string => text.toUpperCase().replaceAll('-', '_');
  const prefix = nameOf(metadata.name!);
  const urlOf = (protocol: string, port: number): string =>
    `${protocol.toLowerCase()}://${clusterIP}:${port}`;
  const variables: Record<string, string> = {
    [`${prefix}_SERVICE_HOST`]: clusterIP,
    [`${prefix}_SERVICE_PORT`]: String(first.port),
    [`${prefix}_PORT`]: urlOf(first.protocol ?? 'TCP', first.port),
  };
  for (const { name, port, protocol = 'TCP' } of ports) {
    if (name) variables[`${prefix}_SERVICE_PORT_${nameOf(name)}`] = String(port);
    const each = `${prefix}_PORT_${port}_${protocol}`;
    variables[each] = urlOf(protocol, port);
    variables[`${each}_PROTO`] = protocol.toLowerCase();
    variables[`${each}_PORT`] = String(port);
    variables[`${each}_ADDR`] = clusterIP;
  }
  return variables;
}
