/*
 * The sentence that says how a cluster is, and why. It's a pure function of one moment, so it's the
 * same after a reload and while looking back. The first of these that applies is the sentence:
 *
 *   1. the worst of the account's problems, unless it's minor, and a second one that's separate
 *   2. the reader's last change in this step, which also outranks the restarts that it causes
 *   3. a minor problem
 *   4. what the reader last looked up, or else that all is well
 *
 * A sentence names the fact that it's about, which mechanisms.ts and consequences.ts read to refine
 * it. See ../README.md.
 *
 * Aim at 105 characters, which is one line on a laptop. Never count down: it's also spoken.
 */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { identify, listProblems } from '../../../../labs/observers/account/problems/index.ts';
import type { Problem } from '../../../../labs/observers/account/problems/problem-shape.ts';
import { hasReplicas } from '../../../../labs/observers/account/workloads.ts';
import { isProblem, type About } from './about.ts';
import { addConsequence } from './consequences.ts';
import { withOtherHalf, withSecondFault } from './endings.ts';
import { describeFault, formatSuccession, isIntended, isLeftover } from './faults.ts';
import { describeInspection, withLease } from './inspections.ts';
import { describePlacement, lastChanges } from './last-change.ts';
import { withMechanism } from './mechanisms.ts';
import { describeOperation, operationsOf } from './operations.ts';
import { describeHealthy } from './overview.ts';
import { formatSentence, isAside, isDrawn, type Moment, type Sentence } from './sentence.ts';
import { describeSymptoms } from './symptoms.ts';

export { eventsBetween } from './events.ts';

/** The sentences that may count a workload's pods. */
const COUNTING: readonly About['kind'][] = [
  'app',
  'node',
  'failed-workload',
  'short-workload',
  'leaderless',
  'symptoms',
  'event',
  'hosts-back',
  'component-back',
];
/** The sentences that name whichever pods happen to be there. */
const NAMING: readonly About['kind'][] = ['stuck-pods', 'initializing', 'unready-pods', 'request'];

export function describeCluster(moment: Moment): Sentence | undefined {
  const { disclosure = 'all', isSpoiler, scene } = moment;
  if (disclosure === 'none') return undefined;
  const isSafe = (one: Sentence): boolean => !isSpoiler?.(formatSentence(one));
  const found = disclosure === 'all' ? explain(moment, isSafe) : undefined;
  const told = (found ? [addConsequence(moment, withMechanism(moment, found), isSafe), found] : [])
    .map((sentence) => withOtherHalf(scene, sentence))
    .find(isSafe);
  if (told) return withGist(scene, withSecondFault(moment, told));
  const symptoms = describeSymptoms(moment);
  const safe = symptoms && [symptoms, { ...symptoms, rest: '' }].find(isSafe);
  return safe && withGist(scene, safe);
}

/** Neither the count of pods that are still starting nor the pod that a request reached is news. */
function withGist({ cluster, health }: Scene, sentence: Sentence): Sentence {
  const { about, second, tone } = sentence;
  const isCounting =
    COUNTING.includes(about.kind) &&
    !(about.kind === 'event' && about.fact.kind === 'pod') &&
    cluster?.workloads.some((one) => hasReplicas(one) && one.ready < one.desired!);
  if (!isCounting && !NAMING.includes(about.kind)) return sentence;
  const facts = [isProblem(about) ? identify(about) : about, second && identify(second)];
  const gist = JSON.stringify([facts, tone, health?.api?.level, health?.app?.level]);
  return { ...sentence, gist };
}

function explain(moment: Moment, isSafe: (one: Sentence) => boolean): Sentence {
  const problems = listProblems(moment.scene).filter((problem) => !isIntended(moment, problem));
  const pressing = problems.filter(({ impact }) => impact !== 'minor');

  const done = describeOperation(moment);
  if (done && isSafe(done) && pressing.every((problem) => isSideEffect(moment, problem))) {
    const isSettled = pressing.every(({ impact }) => impact === 'survived');
    return { ...withLease(moment, done), tone: isSettled ? 'good' : 'waiting' };
  }
  if (!pressing.every((problem) => isOffScreen(moment, problem)))
    return describeWorst(moment, pressing, isSafe);

  for (const change of lastChanges(moment)) {
    if (isSafe(change)) return withLease(moment, change);
  }
  if (problems[0]) return describeFault(moment, problems[0]);
  return describeInspection(moment) ?? describeHealthy(moment);
}

function describeWorst(
  moment: Moment,
  problems: readonly Problem[],
  isSafe: (one: Sentence) => boolean,
): Sentence {
  const failover = problems.find((problem) => isFailover(moment, problem));
  const worst = problems.find((problem) => !isFailover(moment, problem)) ?? failover!;
  const sentence = describeFault(moment, worst);

  const placed = isLeftover(moment, worst) && describePlacement(moment);
  if (placed && isSafe(placed))
    return { ...sentence, about: placed.about, lead: placed.lead, rest: `${sentence.lead}.` };
  if (worst.impact !== 'survived' || !failover || isAside('Lease', moment.untaught))
    return sentence;
  const rest = formatFailover(moment, sentence, describeFault(moment, failover));
  return { ...sentence, rest, tone: 'waiting' };
}

/** A few seconds' wait for a standby that isn't drawn is no headline, even if a pod is waiting. */
function isOffScreen(moment: Moment, problem: Problem): boolean {
  if (problem.kind !== 'leaderless') return false;
  return problem.isTakingOver && problem.replicas > 1 && !isDrawn(moment, problem.name);
}

function isFailover(moment: Moment, problem: Problem): boolean {
  return problem.impact === 'failover' || isOffScreen(moment, problem);
}

/** What follows the lead of a fault that the cluster has survived, while a Lease changes hands. */
function formatFailover(moment: Moment, survived: Sentence, failover: Sentence): string {
  const [lost, awaited] = [survived.place, failover.place!];
  if (lost?.name === 'kube-apiserver') return survived.rest;
  if (lost?.host !== awaited.host || lost.name !== awaited.name)
    return isDrawn(moment, awaited.name!) ? failover.rest : survived.rest;
  // The lead has named the component already.
  const unnamed = formatSuccession('A standby');
  return isAside(unnamed, moment.untaught) ? failover.rest : unnamed;
}

/** A failover, a component that's starting, or CoreDNS waiting for a new cluster's first node. */
function isSideEffect(moment: Moment, problem: Problem): boolean {
  if (isFailover(moment, problem)) return true;
  if (problem.kind === 'component') return problem.status === 'starting';
  const { impact, place, victims = [] } = problem;
  const isDns = victims.length > 0 && victims.every((name) => name === 'coredns');
  return impact === 'harmful' && isDns && !place && operationsOf(moment, 'init').length > 0;
}
