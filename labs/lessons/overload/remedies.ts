/* The steps that limit a client with API Priority and Fairness, and then fix it. */
import type { KubeObject } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { kubectlOn, ran, requested, wasRun } from '../kit/checks/programs.ts';
import {
  AGENT,
  ageSeconds,
  countAgents,
  findAgent,
  findReporter,
  hasHotLoop,
  isReporting,
  mayListPods,
  needAgent,
  programsSince,
  REPORTER,
} from './clients.ts';
import { findCollateral, findLeak, isUnrestricted, schemaOf } from './containment.ts';

const READ_LEASES = kubectlOn('get|describe', 'leases?');

/** Lists that were already running can still crash a server just after the containment. */
const SETTLE_SECONDS = 15;

const findReporterRole = (view: LabView): KubeObject | undefined =>
  readObject<KubeObject>(view, '/registry/clusterroles/pod-reporter');
const findProblem = (view: LabView): string | undefined =>
  findCollateral(view) ?? findLeak(view, AGENT);

export const contain: Checklist = {
  requires: needAgent,
  tasks: [
    optional(ranOnce(({ command }) => command.includes('contain.yaml'))),
    { check: checkContained, isWaiting: (_, view) => !findProblem(view) },
    optional({ check: checkRejections }),
    sinceContained((one) => ran(one, READ_LEASES)),
  ],
};

export const fix: Checklist = {
  requires: needAgent,
  tasks: [
    optional(ranOnce((one) => ran(one, /kubectl logs .*node-agent/))),
    { check: checkFix, isWaiting: (_, view) => countAgents(view).fixed > 0 },
  ],
};

export const yourTurn: Checklist = {
  tasks: [
    optional({
      // Until then, the last minute of the audit log still has the agent at the top.
      ...holds((view) => ageSeconds(view, findReporterRole(view)) >= 60),
      isWaiting: (_, view) => findReporterRole(view) !== undefined,
    }),
    { check: checkYourTurn },
  ],
};

function sinceContained(isMatch: (program: ProgramRun) => boolean): Task {
  return holds(
    (view) =>
      !isUnrestricted(view, AGENT) && programsSince(view, schemaOf(view, AGENT)).some(isMatch),
  );
}

/** The new level has rejected nothing yet in a scrape that directly follows the containment. */
function checkRejections(view: LabView): string | undefined {
  const schema = schemaOf(view, AGENT);
  const scrapes = programsSince(view, schema).filter((one) => requested(one, /^GET \/metrics\b/));
  if (scrapes.length === 0 || isUnrestricted(view, AGENT)) return '';
  const isSettled = scrapes.some((one) => ageSeconds(one, schema) >= SETTLE_SECONDS);
  return isSettled ? undefined : 'That was too soon after the change. Run it again.';
}

function checkContained(view: LabView): string | undefined {
  if (!findAgent(view)) return needAgent(view);
  if (
    !wasRun(view, /kubectl (apply|create) .*contain/) &&
    isUnrestricted(view, AGENT) &&
    !findCollateral(view)
  )
    return '';
  const ready = countServing(view.scene, 'kube-apiserver');
  const problem = findProblem(view);
  if (problem) return problem;
  if (ready < 3) return `Ready API servers: ${ready} of 3. Wait for the rest.`;
  const isSettling =
    view.needsEveryTask && ageSeconds(view, schemaOf(view, AGENT)) < SETTLE_SECONDS;
  return isSettling ? 'Lists that are already running can still crash a server.' : undefined;
}

function checkFix(view: LabView): string | undefined {
  const { all, fixed } = countAgents(view);
  if (!findAgent(view) || fixed === 0) return '';
  return fixed < all ? 'Some agents still list every pod. Wait for the rollout.' : undefined;
}

function checkYourTurn(view: LabView): string | undefined {
  const reporter = findReporter(view);
  if (!reporter && !mayListPods(view, 'pod-reporter')) return 'Start by applying `addons.yaml`.';
  if (!reporter) return 'The add-on isn’t running. If you stopped it, apply `addons.yaml` again.';
  if (!hasHotLoop(reporter)) {
    return 'A rollback would work, but the team needs this version. Apply `addons.yaml` again.';
  }
  if (!mayListPods(view, 'pod-reporter')) {
    return 'The add-on can’t work without its permissions. Apply `addons.yaml` again.';
  }
  const problem = findCollateral(view) ?? findLeak(view, REPORTER);
  if (problem) return problem;
  return isReporting(view)
    ? undefined
    : 'The add-on hasn’t written a report lately. If that lasts, check its logs.';
}
