/* The wording that the page and the report share. Sentences have `code` in backticks. */
import { hostsOf, zonesOf } from '../design.ts';
import { failuresOf, LEVELS, type Level } from '../failures.ts';
import { findingsOf, isAccepted } from '../findings.ts';
import { count, formatList } from '../phrases.ts';
import type { ApiImpact, Baseline, Drill, FailureResult, WorkloadImpact } from '../results.ts';
import { runningPlacementsOf } from '../running-cluster.ts';
import { explorationOf, verdictsOf } from '../survival.ts';
import { formatWorkload, type Unjudged, type Workloads } from '../workloads.ts';

const EFFECTS: Readonly<Record<WorkloadImpact['effect'], string>> = {
  down: 'Down',
  majority: 'No majority',
  degraded: 'Fewer replicas',
};

export function formatDuration(seconds: number): string {
  const whole = Math.max(1, Math.round(seconds));
  if (whole < 120) return `${whole} s`;
  return `${Math.floor(whole / 60)} min${whole % 60 === 0 ? '' : ` ${whole % 60} s`}`;
}

export function formatImpact({ seconds, verdict }: ApiImpact): string {
  if (verdict === 'interrupted') return `Interrupted for ${formatDuration(seconds)}`;
  return verdict === 'ok' ? 'Unaffected' : 'Down';
}

/** Answers "Does it recover by itself?" for the API and the workloads together. */
export function formatRecovery({ blockedDrains, reads, workloads, writes }: FailureResult): string {
  if (reads.verdict === 'down' || writes.verdict === 'down') return 'No';
  const lasting = workloads.filter(({ seconds }) => seconds === undefined);
  const broken = lasting.filter(({ effect }) => effect !== 'degraded');
  if (broken.length > 0) return `No: a repair is needed for ${count(broken.length, 'workload')}`;
  if (blockedDrains.length > 0) return 'No: a drain is blocked';
  if (lasting.length > 0) return 'Partly: fewer replicas';
  const isUnaffected = reads.verdict === 'ok' && writes.verdict === 'ok' && workloads.length === 0;
  return isUnaffected ? 'Nothing to recover' : 'Yes';
}

/** Such as "Down for 45 s". It doesn't name the workload. */
export function formatWorkloadImpact(impact: WorkloadImpact): string {
  const { effect, hasNoRoom, isUntilUncordoned, seconds } = impact;
  const measured = seconds === undefined ? 'until repaired' : `for ${formatDuration(seconds)}`;
  const time = isUntilUncordoned ? 'until the node is uncordoned' : measured;
  return `${EFFECTS[effect]} ${time}${hasNoRoom ? ', with no room for replacements' : ''}`;
}

/** What the manifests' reader couldn't simulate, then what didn't start in the simulation. */
export function unjudgedOf({ results, workloads }: Drill): Unjudged[] {
  const observed = results.flatMap(({ baseline }) => baseline.unjudged);
  const distinct = new Map(observed.map((one) => [one.what, one]));
  return [...(workloads?.unjudged ?? []), ...distinct.values()];
}

/** Merges the items that share their reason. */
export function unjudgedByReason(drill: Drill): Unjudged[] {
  const names = new Map<string, string[]>();
  for (const { what, why } of unjudgedOf(drill)) names.set(why, [...(names.get(why) ?? []), what]);
  return [...names].map(([why, all]) => ({
    what: all.length > 1 ? `Each of ${formatList(all)}` : all[0]!,
    why,
  }));
}

/** How many workloads have a full verdict for one failure, and how many items have none. */
export function coverageOf(
  { baseline }: FailureResult,
  workloads?: Workloads,
): { judged: number; unjudged: number } {
  const gaps = baseline.unjudged;
  const unjudged = gaps.length + (workloads?.unjudged.length ?? 0);
  return { judged: countJudged(baseline, gaps), unjudged };
}

function countJudged({ judged }: Baseline, gaps: readonly Unjudged[]): number {
  return judged.filter(
    ({ workload }) => !gaps.some(({ what }) => what === formatWorkload(workload)),
  ).length;
}

export function isFinished({ design, results, workloads }: Drill): boolean {
  const done = new Set(results.map(({ failure }) => failure.id));
  return failuresOf(design, workloads).every(({ id }) => done.has(id));
}

/** The verdict, followed by everything that it doesn't cover. */
export function summaryOf(drill: Drill): string {
  const { design, results, workloads } = drill;
  const total = failuresOf(design, workloads).length;
  const found = describeFindings(drill);
  const verdict = isFinished(drill)
    ? found === ''
      ? describeSurvival(drill)
      : `The simulation ran ${count(total, 'failure')} and found ${found}.`
    : `The simulation is unfinished: it has run ${results.length} of ${count(total, 'failure')}` +
      (found === '' ? '.' : ` and found ${found} so far.`);
  const { length } = findingsOf(drill).filter((finding) => isAccepted(drill, finding));
  const accepted = `${count(length, 'finding')} ${length === 1 ? 'is' : 'are'} accepted.`;
  return [verdict, ...(length > 0 ? [accepted] : []), ...describeGaps(drill)].join(' ');
}

function describeFindings(drill: Drill): string {
  const findings = findingsOf(drill);
  const phrases: Record<Level, (number: number) => string> = {
    host: (number) => `${count(number, 'single point')} of failure`,
    zone: (number) => count(number, 'zone risk'),
    maintenance: (number) => count(number, 'maintenance risk'),
  };
  return formatList(
    LEVELS.flatMap((level) => {
      const { length } = findings.filter((finding) => finding.level === level);
      return length > 0 ? phrases[level](length) : [];
    }),
  );
}

function describeSurvival(drill: Drill): string {
  const { results } = drill;
  const longest = Math.max(
    ...results.flatMap(({ reads, writes }) => [reads.seconds, writes.seconds]),
  );
  const pause = longest > 0 ? `, with interruptions of up to ${formatDuration(longest)}` : '';
  const api = `The API survived the ${count(results.length, 'simulated failure')}${pause}.`;
  const unjudged = unjudgedOf(drill);
  const length = countJudged(results[0]!.baseline, unjudged);
  if (length === 0) return api;
  const isShort = results.some(({ workloads }) => workloads.length > 0);
  const noun = unjudged.length > 0 ? 'judged workload' : 'simulated workload';
  const served = `The ${count(length, noun)} kept serving`;
  const likely = results[0]!.baseline.judged.filter(({ workload }) =>
    Object.values(verdictsOf(drill, workload)).includes('likely'),
  );
  const caveat =
    likely.length > 0 ? ` For ${count(likely.length, 'workload')}, that isn’t guaranteed.` : '';
  return `${api} ${served}${isShort ? ', at times with fewer replicas' : ''}.${caveat}`;
}

function describeGaps(drill: Drill): string[] {
  const { design, workloads } = drill;
  const gaps: string[] = [];
  const outside = hostsOf(design).flatMap(({ name, zone }) => (zone === undefined ? name : []));
  if (zonesOf(design).length === 0) {
    gaps.push('The design has no zones, so zone failures aren’t covered.');
  } else if (outside.length > 0) {
    gaps.push(
      `Zone failures leave out ${formatList(outside)}: a host in no zone keeps running, and ` +
        'reaches both sides of a partition.',
    );
  }
  if (workloads?.running) {
    const judged = drill.results[0]?.baseline.judged ?? [];
    const scope = judged.some(({ workload }) => runningPlacementsOf(workloads, workload).length > 0)
      ? 'The table of failures covers a new install on the design, not that cluster or its pods.'
      : 'The table of failures covers only the design’s API, not that cluster or its pods.';
    gaps.push(
      workloads.running.some(({ pods }) => pods)
        ? 'The manifests are a dump of a running cluster, so its actual placement was checked. ' +
            scope
        : 'The manifests are a dump without pods, so their actual placement is unknown.',
    );
  }
  const unjudged = unjudgedOf(drill);
  if (unjudged.length > 0) {
    const verb = unjudged.length === 1 ? 'wasn’t' : 'weren’t';
    gaps.push(`${count(unjudged.length, 'item')} in the manifests ${verb} judged.`);
  } else if (workloads === undefined)
    gaps.push('No manifests were added, so no workload is covered.');
  else if (workloads.names.length === 0) gaps.push('The manifests have no workloads.');
  return gaps;
}

function describePlacements(drill: Drill): string {
  const { placements = 1 } = explorationOf(drill) ?? {};
  return (
    `Times are for one placement. Findings cover ${count(placements, 'placement')} of a new ` +
    'install, from different pod orders and score ties, and every pair of nodes. Rollouts, ' +
    'scaling down and earlier failures can bunch replicas up, so also drill a dump of your cluster.'
  );
}

/** Lists only the assumptions that apply to this drill. */
export function assumptionsOf(drill: Drill): string[] {
  const { design, workloads } = drill;
  const isPartlyZoned =
    zonesOf(design).length > 0 && hostsOf(design).some(({ zone }) => zone === undefined);
  const { names = [], needsStorage = false } = workloads ?? {};
  const hasPods = names.length > 0;
  const assumptions: [applies: boolean, text: string][] = [
    [
      true,
      'The cluster has kubeadm’s default timings, and HAProxy checks each API server every 2 s.',
    ],
    [
      true,
      'The API client is outside every zone. It opens a new connection for each request, with a ' +
        '15 s timeout and no retries. A response that takes over 1 s counts as an interruption.',
    ],
    [
      isPartlyZoned,
      'A host in no zone survives every zone failure, and both sides of a partition can reach it.',
    ],
    [
      zonesOf(design).length > 1,
      'A partitioned zone keeps running, but neither the other zones nor the client can reach it.',
    ],
    [true, 'A failed host stays off, and no node is added.'],
    [true, 'Each maintenance case is timed with the worst pair of hosts that it can find.'],
    [
      design.loadBalancers > 1,
      'Losing a load balancer while the other is down for maintenance is always an outage, so ' +
        'it isn’t listed.',
    ],
    [
      true,
      'Cluster DNS isn’t judged. kubeadm usually starts both CoreDNS pods on the first node, so ' +
        'restart them once the others have joined.',
    ],
    [hasPods, 'Workloads are watched for eight minutes, or up to 20 if they wait for quota.'],
    [
      hasPods,
      `Each worker has ${design.workerCpus} CPUs and ${design.workerMemory} GiB of memory, and ` +
        'runs only these workloads and the cluster’s own pods.',
    ],
    [hasPods && drill.results[0]?.baseline.judged.length !== 0, describePlacements(drill)],
    [
      hasPods,
      'Images start and stop at once, and pass their probes after the initial delay. Secrets, ' +
        'ConfigMaps and service accounts that they need exist.',
    ],
    [
      names.some(({ kind }) => kind === 'StatefulSet'),
      'A StatefulSet of three or more replicas may need a majority of them, as etcd does.',
    ],
    [
      needsStorage,
      'A `ReadWriteOnce` volume is tied to its node, though a cloud disk can move within its ' +
        'zone. For a workload that was judged, a file share or `ReadWriteMany` volume is assumed ' +
        'to stay available from every node. Unless the manifests define it, the default ' +
        'StorageClass uses `WaitForFirstConsumer` in every zone.',
    ],
    [
      hasPods,
      'Dependencies between workloads aren’t known, so one counts as serving even if its ' +
        'database is down.',
    ],
  ];
  return assumptions.flatMap(([applies, text]) => (applies ? text : []));
}
