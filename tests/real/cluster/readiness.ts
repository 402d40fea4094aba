/* Waits for a cluster that has just booted from its snapshot. */
import { waitUntil } from '../wait-until.ts';
import type { RealCluster } from './real-cluster.ts';

interface Pod {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly status: {
    readonly containerStatuses?: readonly {
      readonly ready: boolean;
      readonly state: { readonly running?: { readonly startedAt: string } };
    }[];
  };
}

interface Lease {
  readonly spec: { readonly renewTime?: string };
}

export async function awaitApi({ workstation }: RealCluster): Promise<void> {
  await waitUntil('the API', () => workstation.succeeds('curl -fsk -m 2 https://lb:6443/readyz'));
}

/** The stored status says that all is well, so only what's newer than the boot counts. */
export async function awaitRecovery(cluster: RealCluster, bootMs: number): Promise<void> {
  const isNew = (time = ''): boolean => Date.parse(time) >= bootMs - 1_000;
  const every = async <Item>(what: string, isWell: (item: Item) => boolean): Promise<boolean> => {
    const get = `kubectl -n kube-system get ${what} -o json --request-timeout=5s`;
    const { code, output } = await cluster.workstation.attempt(`${get} 2> /dev/null`);
    const items = code === 0 ? (JSON.parse(output) as { items: Item[] }).items : [];
    return items.length > 0 && items.every(isWell);
  };
  const isRunning = ({ metadata, status }: Pod): boolean =>
    metadata.deletionTimestamp === undefined &&
    (status.containerStatuses?.every(
      ({ ready, state }) => ready && isNew(state.running?.startedAt),
    ) ??
      false);
  const leases = 'leases kube-scheduler kube-controller-manager';
  const dns = 'pods -l k8s-app=kube-dns';
  await waitUntil('kube-proxy', () => every('pods -l k8s-app=kube-proxy', isRunning));
  // These started before kube-proxy had its rules, and would take 30 seconds to try again.
  await cluster.workstation.run(`kubectl -n kube-system delete ${dns} --force`);
  await waitUntil('CoreDNS', () => every(dns, isRunning));
  await waitUntil('the system pods', () => every('pods', isRunning));
  await waitUntil('the leaders', () => every<Lease>(leases, ({ spec }) => isNew(spec.renewTime)));
  const up = "curl -s 'http://lb:8404/stats;csv' | grep -c '^apiserverbackend,cp-.*,UP,'";
  const nodes = cluster.hostsOf('control-plane').length;
  await waitUntil('HAProxy', () => cluster.workstation.succeeds(`test "$(${up})" = ${nodes}`));
}
