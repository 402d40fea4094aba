/* The sentence of a puzzle, whose fault mustn't be named. */
import { formatApi } from '../../../../labs/observers/account/problem-wording/outages.ts';
import {
  formatApp,
  formatAppReplicas,
  formatAppState,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { findProblem } from '../../../../labs/observers/account/problems/index.ts';
import { formatAppFailure } from '../../../../labs/observers/account/wording.ts';
import { appWorkload, replicasOf } from '../../../../labs/observers/account/workloads.ts';
import type { Moment, Sentence } from './sentence.ts';

/** Only what a user of the cluster would notice. It never calls a puzzle's cluster healthy. */
export function describeSymptoms({ scene, voice }: Moment): Sentence | undefined {
  const about = { kind: 'symptoms' } as const;
  const lead = formatApi(scene, voice);
  const { api } = findProblem(scene, 'api') ?? {};
  if (lead && api) {
    return { about, lead, rest: formatApp(scene), tone: api.isElecting ? 'waiting' : 'bad' };
  }
  const { app } = findProblem(scene, 'app') ?? {};
  if (app) return { about, lead: formatAppFailure(app), rest: lead ? `${lead}.` : '', tone: 'bad' };
  if (!lead) return undefined;

  const workload = appWorkload(scene);
  const { desired = 0, ready = 0 } = workload ?? {};
  if (ready < desired) return { about, lead, rest: formatAppReplicas(scene), tone: 'waiting' };

  const state = formatAppState(scene, false);
  // In a stuck rollout, the old pods keep the count of ready replicas full.
  const stuck = workload ? replicasOf(scene, workload).filter(({ rejections }) => rejections) : [];
  if (!state || stuck.length === 0)
    return { about, lead, rest: state && `${state}.`, tone: 'good', isIdle: true };
  const pods = stuck.length > 1 ? `${stuck.length} new pods are` : 'a new pod is';
  return { about, lead, rest: `${state}, but ${pods} Pending.`, tone: 'waiting' };
}
