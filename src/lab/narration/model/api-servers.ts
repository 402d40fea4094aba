/* The API servers' load, and the webhooks and aggregated APIs that they call. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { formatHosts } from './phrases.ts';
import type { Moment, Sentence } from './sentence.ts';

/** The share of its memory limit from which a server counts as nearly out of memory. */
const MEMORY_SHARE_MAX = 0.9;

export function* apiServerFaults({ scene, sinceUs = 0 }: Moment): Generator<Sentence> {
  const { apiHistory, apiServers = [] } = scene.cluster ?? {};
  const histories = apiHistory?.servers ?? [];
  const full = apiServers.filter(
    ({ load }) => load && load.memoryBytes > load.memoryLimitBytes * MEMORY_SHARE_MAX,
  );
  const killed = histories.filter(({ outages }) =>
    outages.some(({ isOutOfMemory, startUs }) => isOutOfMemory && startUs > sinceUs),
  );
  const about = { kind: 'load' } as const;
  const tone = 'bad';
  if (full.length > 0) {
    const lead = `${formatServers(full, 'is', 'are')} nearly out of memory`;
    const hasMoved = killed.length === 1 && full.every(({ host }) => host !== killed[0]!.host);
    const moved = hasMoved ? ', and its clients moved' : '';
    const rest = killed[0]
      ? `${formatServers(killed, 'was', 'were')} OOM-killed${moved}.`
      : 'Expensive requests slow down all the others.';
    yield { about, lead, rest, tone };
  }
  const isThrottling = histories.some(({ samples }) => samples.at(-1)?.rejected);
  const [level, other] = new Set(
    apiServers.flatMap(({ priorityLevels = [] }) =>
      priorityLevels.filter(({ rejected }) => rejected).map(({ name }) => name),
    ),
  );
  const which = level && !other ? `Only requests in priority level ${level}` : 'Excess requests';
  // The last sample can be seconds old.
  if (isThrottling && apiServers.some(({ load }) => load?.cpu))
    yield {
      about,
      lead: `${which} are rejected with 429`,
      rest: 'The API servers have memory to spare.',
      tone: 'waiting',
    };
  for (const { state } of apiServers.flatMap(({ apiServices = [] }) => apiServices)) {
    const rest = 'A deleted namespace stays Terminating until it’s back.';
    if (state === 'unavailable')
      yield {
        about: { kind: 'api-service' },
        lead: 'An aggregated API is unavailable',
        rest,
        tone,
      };
  }
}

function formatServers(servers: readonly { host: string }[], one: string, many: string): string {
  const hosts = formatHosts(servers.map(({ host }) => host));
  return servers[1] ? `The API servers on ${hosts} ${many}` : `The API server on ${hosts} ${one}`;
}

/** What the webhooks did to a pod that was created in this period, if they did anything. */
export function formatAdmission({ cluster }: Scene, fromUs: number, untilUs: number): string {
  const calls = (cluster?.apiServers ?? [])
    .flatMap(({ webhooks = [] }) => webhooks)
    .filter(({ lastRequest }) => lastRequest?.startsWith('CREATE pods'))
    .filter(({ lastCallUs = 0 }) => lastCallUs >= fromUs && lastCallUs <= untilUs);
  const skipped = calls.findLast(
    ({ lastOutcome, lastPolicy }) => lastOutcome === 'failed' && lastPolicy === 'Ignore',
  );
  if (skipped) return `Webhook ${skipped.name} failed, and was ignored.`;
  const patched = calls.find(({ lastOutcome }) => lastOutcome === 'patched');
  return patched ? `Webhook ${patched.name} changed it before it was validated.` : '';
}

/** Empty unless an upgrade is under way. */
export function formatVersions({ cluster }: Scene): string {
  const all = cluster?.components.filter(({ version }) => version) ?? [];
  const [newest] = all
    .map(({ version }) => version!)
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }));
  const count = (name: string): string => {
    const alike = cluster!.components.filter((one) => one.name === name);
    return `${alike.filter(({ version }) => version === newest).length} of ${alike.length}`;
  };
  return newest
    ? `${count('kube-apiserver')} API servers and ${count('kubelet')} kubelets run ${newest}.`
    : '';
}
