/**
 * Finds out whether a drill's results depend on where its pods happened to land.
 *
 * A simulated failure shows one placement. A real scheduler breaks ties at random and sees pods in
 * whatever order they arrive, so this runs the scheduler's plugins alone, which is far cheaper than
 * a cluster, on many orders and ties. It then tries every failure and pair of nodes on the results.
 *
 *     model.ts            the nodes and pods, read from the simulated cluster
 *     placement.ts        schedules pods
 *     installs.ts         varies the order and the ties
 *     disruptions.ts      drains and lost nodes
 *     risks.ts            what each failure does to one placement
 *     guarantee.ts        what the required rules prove for all placements
 *     larger-designs.ts   where to look for more room
 *
 * It's a search, so only a guarantee is a proof. Left out: rollouts, scaling and timing.
 */
import type { Exploration, Risk, Survival } from '../../designer/exploration.ts';
import { failuresOf, levelOf, LEVELS, type Level } from '../../designer/failures.ts';
import { formatWorkload, type Workloads } from '../../designer/workloads.ts';
import { isGuaranteed } from './guarantee.ts';
import { generateInstalls, simulatedInstall, type Install } from './installs.ts';
import { generateLargerModels } from './larger-designs.ts';
import type { Group, Model } from './model.ts';
import { listLosses, RiskFinder } from './risks.ts';

export { readModel } from './model.ts';

/** About how many pods are scheduled over all the installs, which bounds the CPU time. */
const POD_BUDGET = 6_000;
const INSTALLS = { min: 60, max: 400 };
/** Following the drains and replacements costs about as much as this many installs. */
const FOLLOW_COST = 8;

interface Trial {
  readonly install: Install;
  readonly finder: RiskFinder;
  /** False if only the survivors of host and zone failures were counted. */
  readonly isFollowed: boolean;
}

export function explorePlacements(model: Model, workloads: Workloads): Exploration {
  const failures = failuresOf(model.design, workloads);
  const levels = new Map(failures.map((failure) => [failure.id, levelOf(failure)]));
  const risks = new Map<string, Risk>();
  const blocking = new Set<string>();
  const placements = new Set<string>();
  /** Both hold `level workload`. */
  const [failed, survived] = [new Set<string>(), new Set<string>()];
  const squeezed = new Set<Group>();
  const judged = model.groups.filter(({ needed }) => needed > 0);
  for (const trial of runTrials(model, workloads, [simulatedInstall(model)])) {
    const { finder, install, isFollowed } = trial;
    const hit = new Set<string>();
    for (const risk of finder.risks) {
      const name = formatWorkload(risk.workload);
      const key = `${risk.failure} ${name} ${risk.obstacle}`;
      if (!risks.has(key) || (risks.get(key)!.isCrowded && !risk.isCrowded)) risks.set(key, risk);
      if (risk.effect !== 'unreplaced') hit.add(`${levels.get(risk.failure)} ${name}`);
    }
    for (const { metadata } of finder.blocking) {
      blocking.add(`${metadata.namespace}/${metadata.name}`);
    }
    for (const group of judged) {
      const isShort = install.placement.nodesOf(group).length < group.replicas.length;
      if (isShort || finder.preempted.has(group)) squeezed.add(group);
      for (const level of LEVELS.filter((one) => isFollowed || one !== 'maintenance')) {
        const key = `${level} ${formatWorkload(group.workload)}`;
        (hit.has(key) ? failed : survived).add(key);
      }
    }
    placements.add(model.groups.map((one) => install.placement.nodesOf(one).sort()).join(' '));
  }
  const survivalOf = (group: Group, level: Level): Survival => {
    const key = `${level} ${formatWorkload(group.workload)}`;
    if (failed.has(key)) return survived.has(key) ? 'depends' : 'fails';
    const losses = failures
      .filter((failure) => levelOf(failure) === level)
      .flatMap((failure) => listLosses(model.design, failure));
    return !squeezed.has(group) && isGuaranteed(model, group, losses) ? 'guaranteed' : 'likely';
  };
  const tried = [...new Set(levels.values())];
  const survival = judged.map((group) => [
    formatWorkload(group.workload),
    Object.fromEntries(tried.map((level) => [level, survivalOf(group, level)])),
  ]);
  const larger = findLargerModel(model, workloads, [...risks.values()])?.design;
  return {
    placements: placements.size,
    risks: [...risks.values()],
    survival: Object.fromEntries(survival),
    blockingBudgets: [...blocking],
    ...(larger && { larger }),
  };
}

function* runTrials(model: Model, workloads: Workloads, first: Install[] = []): Generator<Trial> {
  const { design, groups } = model;
  const cases = failuresOf(design, workloads).map((one) => [one, listLosses(design, one)] as const);
  const pods = groups.filter(({ isFixed }) => !isFixed).flatMap(({ replicas }) => replicas).length;
  const count = Math.max(INSTALLS.min, Math.min(INSTALLS.max, POD_BUDGET / pods, 40 * pods));
  let done = 0;
  for (const installs of [first, generateInstalls(model, count)]) {
    for (const install of installs) {
      const finder = new RiskFinder(install);
      const isFollowed = done++ < first.length + count / FOLLOW_COST;
      for (const [failure, losses] of cases) {
        if (isFollowed) finder.follow(failure, losses);
        else if (levelOf(failure) !== 'maintenance') finder.countSurvivors(failure, losses);
      }
      yield { install, finder, isFollowed };
    }
  }
}

function findLargerModel(
  model: Model,
  workloads: Workloads,
  risks: readonly Risk[],
): Model | undefined {
  const keyOf = ({ failure, workload }: Risk): string =>
    `${failure.split('/')[0]} ${formatWorkload(workload)}`;
  // More room can't prevent an outage that also happens when there's enough.
  const unrelated = new Set(risks.filter((one) => !one.obstacle && !one.isCrowded).map(keyOf));
  const needsRoom = (risk: Risk): boolean =>
    risk.obstacle === 'room' || (risk.isCrowded === true && !unrelated.has(keyOf(risk)));
  const hasRoom = (larger: Model): boolean => {
    for (const { finder } of runTrials(larger, workloads)) {
      if (finder.risks.some(needsRoom)) return false;
    }
    return true;
  };
  if (!risks.some(needsRoom)) return undefined;
  for (const larger of generateLargerModels(model)) if (hasRoom(larger)) return larger;
  return undefined;
}
