/* What the strips show, in words. */
import type { ServiceHealth } from '../../health/health-shape.ts';
import type { Scene } from '../../scene-shape.ts';
import { hasChangedQuorum } from '../edited-rules.ts';
import type { ProblemOf } from '../problems/problem-shape.ts';
import { isFailing } from '../verdict.ts';
import type { Voice } from '../voice.ts';
import { formatApiState, formatAppFailure, formatEtcdState, formatReason } from '../wording.ts';
import { BY_CHANGED_QUORUM, isApiUp, type Words } from './phrases.ts';

/** Undefined if the account can't tell. */
export function formatApi({ cluster, health }: Scene, voice?: Voice): string | undefined {
  if (!health?.api) return undefined;
  return cluster ? formatApiState(health.api, voice) : formatEtcdState(health.api);
}

export function describeApiOutage(scene: Scene, { api }: ProblemOf<'api'>, voice: Voice): Words {
  const { isElecting, obstacle } = api;
  const isByRule = obstacle?.kind === 'no-quorum' && hasChangedQuorum(scene, obstacle);
  const isLingering =
    !isElecting &&
    !isFailing(scene.health?.app) &&
    scene.cluster?.pods.some((pod) => pod.isEvicted && pod.isRunning);
  return {
    lead: withReason(formatApi(scene, voice)!, api) + (isByRule ? BY_CHANGED_QUORUM : ''),
    rest: isLingering ? 'The evicted pods still run.' : '',
    tone: isElecting ? 'waiting' : 'bad',
  };
}

export function describeAppOutage(scene: Scene, { app }: ProblemOf<'app' | 'other-app'>): Words {
  const isUnnoticed = scene.links[0] && scene.cluster?.nodes.every(({ isReady }) => isReady);
  return {
    lead: withReason(formatAppFailure({ isServed: true, ...app }), app),
    rest: isApiUp(scene) && isUnnoticed ? 'Every node is still Ready.' : '',
    tone: 'bad',
  };
}

/** @param words Those of the outage's cause. */
export function explainAppOutage({ app, cause }: ProblemOf<'app'>, words: Words): Words {
  const state = formatAppFailure(app);
  // The loss of a leader harms no running pod, but keeps a lost one from being replaced.
  if (cause?.kind === 'leaderless' && app.level === 'down') {
    const rest = `${words.lead}, so no new one starts.`;
    return { lead: `${state}: it has no ready pod`, rest, tone: words.tone };
  }
  const lead = words.clause ? `${state}: ${words.clause}` : `${state}. ${words.lead}`;
  return { lead, rest: words.rest, tone: words.tone };
}

function withReason(state: string, health: ServiceHealth): string {
  const reason = formatReason(health);
  return reason ? `${state}: ${reason}` : state;
}
