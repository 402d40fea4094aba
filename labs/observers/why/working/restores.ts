/* A restore that went wrong. The API answers, so the health observer sees no outage. */
import { firstOf, present } from '../finding.ts';
import { whyAllEmpty, whyOverwritten, whySplitOff } from '../rules/restores.ts';
import { whyDnsStale } from '../rules/stale-dns.ts';
import { WATCHERS, whyCacheStale, whyClientStale } from '../rules/stale-watches.ts';
import { lowerFirst } from '../statement.ts';
import type { Inquiry } from '../subjects.ts';
import type { World } from '../world.ts';
import { failure } from './inquiries.ts';

/** What's wrong with etcd's data. */
export function findBadRestore(world: World): Inquiry | undefined {
  const empty = whyAllEmpty(world);
  if (empty.length > 0) {
    const symptom = 'The cluster’s objects are gone';
    return { ...failure('Why are the cluster’s objects gone?', empty), symptom };
  }
  const split = present(world.hostsOf('etcd').map((host) => whySplitOff(world, host)));
  if (split.length === 0) {
    const unused = present(world.hostsOf('etcd').map((host) => whyOverwritten(world, host)));
    return unused[0] && failure('Why has the restore had no effect?', unused);
  }
  const symptom = 'Clients get different data from different servers';
  return { ...failure('Why is the cluster split?', split), symptom };
}

/** The API servers come first, since a client that restarts would only list from their caches. */
export function findStaleWatches(world: World): Inquiry | undefined {
  const findings = firstOf(
    () => world.hostsOf('kube-apiserver').map((host) => whyCacheStale(world, host)),
    () =>
      WATCHERS.flatMap((name) =>
        world.sources.hosts.map((host) => whyClientStale(world, host, name, true)),
      ),
    () => world.sources.hosts.map((host) => whyDnsStale(world, host)),
  );
  if (findings.length === 0) return undefined;
  return {
    ...failure('Why does the cluster miss changes?', findings),
    summary: `The cluster misses changes: ${lowerFirst(findings[0]!.mechanism!)}`,
  };
}
