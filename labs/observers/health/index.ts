/*
 * Predicts whether the API and the app would answer a request that was sent now, and if not, why.
 *
 * It follows every path that a request could take, with the kernel's own routing and firewall:
 *
 *     api.ts   kubeconfig → virtual IP → load balancer → API servers → etcd.ts: leader and quorum
 *     app.ts   each worker's Service rules → the pods that listen
 *
 * It sends nothing and draws no random numbers. It keeps only caches, so the result doesn't depend
 * on how often it's read. tests/observers/account compares it with real requests.
 *
 * Left out: authorization, tokens, overload, DNS, and what a webhook or any server but nginx puts
 * in its response.
 */
import { isSame } from '../../cluster/api/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { StateReader } from '../state/index.ts';
import { checkEtcdLab } from './etcd.ts';
import type { Health } from './health-shape.ts';

/** Without `state`, it's an etcd lab. An unchanged result keeps its identity. */
export function observeHealth(cluster: Cluster, state?: StateReader): (entry?: string) => Health {
  let last: Health = {};
  return (entry) => {
    const next = state ? state.checkHealth(entry) : { api: checkEtcdLab(cluster) };
    return isSame(last, next) ? last : (last = next);
  };
}
