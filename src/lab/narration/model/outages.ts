/* What the strips show, in words. */
import type {
  AppHealth,
  HealthLevel,
  ServiceHealth,
} from '../../../../labs/host/protocol/history.ts';
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { formatReason } from '../../../../labs/observers/account/wording.ts';
import { appName, appWorkload, formatAppReplicas, formatQuorum, replicasOf } from './phrases.ts';
import type { Sentence } from './sentence.ts';

const API_STATES: Partial<Record<HealthLevel, readonly [kubernetes: string, etcd: string]>> = {
  up: ['The API is up', 'etcd accepts writes'],
  partial: ['Some API requests fail', 'Some writes fail'],
  'read-only': ['The API is read-only', 'etcd is read-only'],
  down: ['The API is down', 'Writes fail'],
};

function formatApi({ cluster, health }: Scene): string | undefined {
  if (health?.api?.isElecting) return cluster ? 'The API is paused' : 'Writes are paused';
  return API_STATES[health?.api?.level ?? 'unknown']?.[cluster ? 0 : 1];
}

function isFailing(service: ServiceHealth | undefined): boolean {
  return ['partial', 'read-only', 'down'].includes(service?.level ?? '');
}

function formatAppFailure({ isServed, level, name }: AppHealth): string {
  if (level === 'down') return `The ${appName(name)} is down`;
  return `Some ${name} ${isServed ? 'requests fail' : 'pods are down'}`;
}

/** @param isDespite Whether it follows bad news. */
export function formatApp({ health }: Scene, isDespite = true): string {
  const app = health?.app;
  if (!app || app.level === 'unknown') return '';
  if (isFailing(app)) return `${formatAppFailure(app)}.`;
  const name = `The ${appName(app.name)}`;
  if (app.level === 'running') return `${name} is ${isDespite ? 'still ' : ''}running.`;
  return `${name} ${isDespite ? 'still serves' : 'is serving'}.`;
}

export function formatWhatWorks(scene: Scene): string {
  if (scene.health?.api?.level !== 'up') return formatApp(scene);
  return scene.cluster
    ? `The API still works. ${formatApp(scene)}`.trimEnd()
    : 'Writes still work.';
}

export function* outages(scene: Scene, faults: readonly Sentence[]): Generator<Sentence> {
  const { api, app } = scene.health ?? {};
  const outage = (state: string, reason: string | undefined, rest: string): Sentence => ({
    lead: reason ? `${state}: ${reason}` : state,
    rest,
    tone: 'bad',
  });
  const isLingering = scene.cluster?.pods.some((pod) => pod.isEvicted && pod.isRunning);
  const isLockedOut = api?.isClientFault && api.level === 'down';
  if (api?.isElecting)
    yield { ...outage(formatApi(scene)!, formatReason(api), formatApp(scene)), tone: 'waiting' };
  else if (api && isFailing(api))
    yield outage(
      isLockedOut ? 'Your API requests fail' : formatApi(scene)!,
      formatReason(api),
      isLingering && !(app && isFailing(app)) ? 'The evicted pods still run.' : formatApp(scene),
    );
  const { hasQuorum, members } = quorumOf(scene);
  // The API's health may be unknown, or kubectl may not be set up yet.
  if (members > 0 && !hasQuorum) yield outage('Writes fail', formatQuorum(scene), formatApp(scene));
  if (!app?.isServed || !isFailing(app)) return;
  const state = formatAppFailure(app);
  const workload = appWorkload(scene);
  const replicas = workload ? replicasOf(scene, workload) : [];
  // A fault that spared a replica doesn't explain why every request fails.
  const isSpared = app.level === 'down' && replicas.some((pod) => pod.isReady && pod.isRunning);
  const cause = isSpared ? undefined : faults.find(({ victims }) => victims?.includes(app.name));
  if (cause?.onlyBlocksRecovery && app.level === 'down') {
    const lead = `${state}: it has no ready pod`;
    yield { ...cause, lead, rest: `${cause.lead}, so no new one starts.` };
  } else if (cause) {
    const clause = cause.lead.replace(/^(The|Pod|No) /, (word) => word.toLowerCase());
    yield { ...cause, lead: `${state}${clause.includes(':') ? `. ${cause.lead}` : `: ${clause}`}` };
  }
  if (api?.level === 'up' && scene.links[0] && scene.cluster?.nodes.every(({ isReady }) => isReady))
    yield outage(state, formatReason(app), 'Every node is still Ready.');
  yield outage(state, formatReason(app), api?.level === 'up' ? 'The API still works.' : '');
}

/** Only what a user of the cluster would notice. It never calls a puzzle's cluster healthy. */
export function describeSymptoms(scene: Scene): Sentence | undefined {
  const { api, app } = scene.health ?? {};
  const lead = formatApi(scene);
  if (lead && isFailing(api))
    return { lead, rest: formatApp(scene), tone: api?.isElecting ? 'waiting' : 'bad' };
  if (app && isFailing(app))
    return { lead: formatAppFailure(app), rest: lead ? `${lead}.` : '', tone: 'bad' };
  if (!lead) return undefined;
  const workload = appWorkload(scene);
  const { desired = 0, ready = 0 } = workload ?? {};
  if (ready < desired) return { lead, rest: formatAppReplicas(scene), tone: 'waiting' };

  const rest = formatApp(scene, false);
  // In a stuck rollout, the old pods keep the count of ready replicas full.
  const stuck = workload ? replicasOf(scene, workload).filter(({ rejections }) => rejections) : [];
  if (!rest || stuck.length === 0) return { lead, rest, tone: 'good', isIdle: true };
  const pods = stuck.length > 1 ? `${stuck.length} new pods are` : 'a new pod is';
  return { lead, rest: rest.replace(/\.$/, `, but ${pods} Pending.`), tone: 'waiting' };
}
