// Stands in for a later release: the same simulator, with all of its timing changed.
import { Random } from '../../../labs/cluster/kernel/index.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { Profile } from '../../../labs/topology/profiles/profiles.ts';

/** Matches the names of the random sources for network latency, process IDs and process delays. */
const TIMING_SOURCE = /^network$|\/boot\/\d+$|^[^/]+\/\d+\/\d+\/(?!.*\/connections$)/;

/** Extra commands that delay the cluster's setup and shift every later resourceVersion. */
const EXTRA_REQUESTS = [
  'kubectl --kubeconfig /etc/kubernetes/admin.conf create configmap extra -n kube-public',
  'sleep 2.3',
  'kubectl --kubeconfig /etc/kubernetes/admin.conf delete configmap extra -n kube-public',
];

/**
 * Runs `play` on a "disturbed engine": a simulator whose components boot, retry and call elections
 * at different times, and which makes extra API requests. Each `variant` gives different timing.
 * Frozen releases have their own copy of the kernel, so they aren't affected.
 */
export async function onDisturbedEngine<T>(variant: string, play: () => Promise<T>): Promise<T> {
  const { fork } = Random.prototype;
  const { profile } = parts;
  Random.prototype.fork = function (name) {
    return fork.call(this, TIMING_SOURCE.test(name) ? `${variant}/${name}` : name);
  };
  Object.assign(parts, { profile: async (name: 'etcd') => withExtraRequests(await profile(name)) });
  try {
    return await play();
  } finally {
    Random.prototype.fork = fork;
    Object.assign(parts, { profile });
  }
}

function withExtraRequests(profile: Profile): Profile {
  const { lastLines } = profile;
  if (lastLines === undefined) return profile;
  const extra = EXTRA_REQUESTS.map((line) => ({ machine: 'cp-1', line }));
  return { ...profile, lastLines: (topology) => lastLines(topology).toSpliced(1, 0, ...extra) };
}
