/*
 * The sentence that says how a cluster is, and why. It's a pure function of one moment, so it's the
 * same after a reload and while looking back. The first of these that applies is the sentence:
 *
 *   1. an outage of the API, then of the application
 *   2. a fault that's still doing harm, then one that the cluster has survived
 *   3. the reader's last change in this step, which also outranks the restarts that it causes
 *   4. what the reader last looked up, or else that all is well
 *
 * Aim at 105 characters, which is one line on a laptop. Never count down: it's also spoken.
 */
import type { HistoryEntry } from '../../../../labs/host/protocol/history.ts';
import { apiServerFaults } from './api-servers.ts';
import { componentFaults, leaderFaults } from './component-faults.ts';
import { addConsequence } from './consequences.ts';
import { hostFaults, missingParts } from './host-faults.ts';
import { describeInspection, withLease } from './inspections.ts';
import { describeHealthy, describePlacement, lastChanges } from './last-change.ts';
import { withMechanism } from './mechanisms.ts';
import { nodeFaults } from './node-faults.ts';
import { describeOperation, operationsOf } from './operations.ts';
import { describeSymptoms, outages } from './outages.ts';
import {
  formatSentence,
  isAside,
  isDrawn,
  type Moment,
  type Sentence,
  type TimedEvent,
} from './sentence.ts';
import { describeEmptyService, orphanFaults, workloadFaults } from './workload-faults.ts';

export function describeCluster(moment: Moment): Sentence | undefined {
  const { disclosure = 'all', isSpoiler, scene } = moment;
  if (disclosure === 'none') return undefined;
  const isSafe = (one: Sentence): boolean => !isSpoiler?.(formatSentence(one));
  const found = disclosure === 'all' ? explain(moment, isSafe) : undefined;
  const told =
    found && [addConsequence(moment, withMechanism(moment, found), isSafe), found].find(isSafe);
  // A rule that gave it another lead may have changed the subject.
  if (told) return told.lead === found.lead ? told : { ...told, topic: undefined };
  const symptoms = describeSymptoms(scene);
  return symptoms && [symptoms, { ...symptoms, rest: '' }].find(isSafe);
}

function explain(moment: Moment, isSafe: (one: Sentence) => boolean): Sentence {
  const { scene } = moment;
  const faults = [
    ...missingParts(moment),
    ...leaderFaults(moment),
    ...orphanFaults(moment),
    ...nodeFaults(scene),
    ...hostFaults(moment),
    ...componentFaults(moment),
    ...workloadFaults(moment),
    ...apiServerFaults(moment),
  ];
  const [outage] = outages(scene, faults);
  const done = describeOperation(moment);
  if (done && !outage && isSafe(done) && faults.every((one) => isSideEffect(moment, one)))
    return {
      ...withLease(moment, done),
      tone: faults.some(({ tone }) => tone !== 'good') ? 'waiting' : 'good',
    };
  const harmful = outage ?? faults.find(({ isFailover, tone }) => tone !== 'good' && !isFailover);
  const placed = !outage && harmful?.isLeftover && describePlacement(moment);
  if (placed && isSafe(placed)) return { ...harmful, lead: placed.lead, rest: `${harmful.lead}.` };
  if (harmful) return harmful;
  const survived = faults.find(({ tone }) => tone === 'good');
  const failover = faults.find(({ isFailover }) => isFailover);
  if (survived && failover && !isAside('Lease', moment.untaught)) {
    // The lead may have named the component already.
    const isNamed = survived.subject === failover.subject;
    const rest = isNamed
      ? failover.rest.replace(/standby .* takes/, 'standby takes')
      : failover.rest;
    const isBeside = !isNamed && !isDrawn(moment, failover.subject!.split('/')[1]!);
    if (isBeside || survived.subject?.endsWith('/kube-apiserver'))
      return { ...survived, tone: 'waiting' };
    return { ...survived, rest, tone: 'waiting' };
  }
  const fault = survived ?? failover;
  if (fault) return fault;
  for (const change of lastChanges(moment)) if (isSafe(change)) return withLease(moment, change);
  const state = describeEmptyService(scene) ?? describeHealthy(moment);
  return (state.isIdle && describeInspection(moment)) || state;
}

/** A failover, a component that's starting, or CoreDNS waiting for a new cluster's first node. */
function isSideEffect(moment: Moment, { isFailover, subject, tone, victims }: Sentence): boolean {
  if (isFailover || (tone === 'good' && !subject)) return true;
  const isDns = !subject && victims?.[0] && victims.every((name) => name === 'coredns');
  return Boolean(isDns) && operationsOf(moment, 'init').length > 0;
}

/** What happens at the very start of a step is the end of the one before. */
export function eventsBetween(
  entries: readonly HistoryEntry[],
  sinceUs: number,
  untilUs = Infinity,
): TimedEvent[] {
  return entries
    .filter(({ atUs }) => atUs > sinceUs && atUs <= untilUs)
    .flatMap(({ atUs, events }) => events.map((event) => ({ ...event, atUs })))
    .map((event) =>
      event.fact?.kind === 'pod' && /created|assigned|restarted|deleted/.test(event.fact.change)
        ? { ...event, pod: event.fact }
        : event,
    );
}
