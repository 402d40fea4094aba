/* Checks for the steps that limit a client with API Priority and Fairness, and then fix it. */
import type { KubeObject, Pod } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { countServing } from '../kit/checks/checks.ts';
import { wasRun } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  advising,
  anyOf,
  exists,
  look,
  output,
  waiting,
  type Fact,
  type Miss,
} from '../kit/tasks/index.ts';
import {
  AGENT,
  ageSeconds,
  countAgents,
  DAEMON_SET,
  findReporter,
  hasHotLoop,
  isReporting,
  listsOwnNode,
  mayListPods,
  REPORTER,
} from './clients.ts';
import { findCollateral, findLeak, isUnrestricted, schemaOf } from './containment.ts';
import { findScrapes, SCRAPE } from './diagnosis.ts';

/** Lists that were already running can still crash a server just after the containment. */
const SETTLE_SECONDS = 15;

export function checkApplied(view: LabView): string | undefined {
  const hasTried = wasRun(view, /kubectl (apply|create) .*contain/) || !isUnrestricted(view, AGENT);
  return hasTried ? undefined : '';
}

export function checkContained(view: LabView): string | Miss | undefined {
  const problem = findCollateral(view) ?? findLeak(view, AGENT);
  if (problem) return problem;
  const ready = countServing(view.scene, 'kube-apiserver');
  if (ready < 3) return waiting(`Ready API servers: ${ready} of 3. Wait for the rest.`);
  const isSettling = ageSeconds(view, schemaOf(view, AGENT)) < SETTLE_SECONDS;
  return isSettling
    ? waiting('Lists that are already running can still crash a server.')
    : undefined;
}

/** The new level has rejected nothing yet in a scrape that directly follows the containment. */
function findEarlyScrape(view: LabView): string | undefined {
  const schema = schemaOf(view, AGENT);
  const last = findScrapes(view, schema).at(-1);
  const isEarly = last !== undefined && ageSeconds(last, schema) < SETTLE_SECONDS;
  return isEarly ? 'That was too soon after the change. Run it again.' : undefined;
}

export const sawRejections = advising(
  findEarlyScrape,
  output({ by: SCRAPE, what: 'the rejected requests', shows: /priority_level=.*reason=/ }),
);

const renewTime: Fact = {
  what: 'the `renewTime`',
  shows: /[rR]enew ?Time|:\d\d\.\d{6}Z/,
  tip: 'It’s in `-o yaml`, and in `kubectl describe`.',
};

export const sawRenewals = anyOf(
  look('kube-system:leases', renewTime, { isAnyEnough: true }),
  look('kube-node-lease:leases', renewTime, { isAnyEnough: true }),
);

export const agentFixed = exists<{ spec: { template: Pod } }>(DAEMON_SET, ({ spec }) =>
  listsOwnNode(spec.template) ? undefined : '',
);

export function checkRollout(view: LabView): Miss | undefined {
  const { all, fixed } = countAgents(view);
  if (fixed > 0 && fixed === all) return undefined;
  return waiting('Some agents still list every pod. Wait for the rollout.');
}

/** For a minute, the audit log still has the agent at the top. No message may name the add-on. */
export function checkInstalled(view: LabView): string | Miss | undefined {
  const role = readObject<KubeObject>(view, '/registry/clusterroles/pod-reporter');
  if (role === undefined) return '';
  return ageSeconds(view, role) >= 60 ? undefined : waiting();
}

export function checkYourTurn(view: LabView): string | undefined {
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
