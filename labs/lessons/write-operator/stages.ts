/* The guided steps. */
import type { ConfigMap, Deployment } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, exists, holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Check, LabView } from '../kit/definition/lesson.ts';
import { findStarts, kubectlOn, matches, ran } from '../kit/checks/programs.ts';
import {
  checkDeployment,
  checkOwner,
  deploymentKey,
  findHello,
  isDefined,
  predatesEdit,
  secondsSinceWrite,
  siteKey,
  versionsOf,
  type Website,
} from './websites.ts';
import { START_OPERATOR } from './your-turn.ts';

const DRILL = /(ba)?sh .*drill\.sh/;
const EVENT_OPERATOR = /node .*event-operator/;
/** `HOT_WRITES` writes to one Website within `HOT_SECONDS` mean that the operator is in a loop. */
const HOT_WRITES = 15;
const HOT_SECONDS = 6;
/** Timestamps are rounded down, so an age of 2 s guarantees a full second without a write. */
const SETTLED_SECONDS = 2;

const SET_GENERATION = 'Set `status.observedGeneration` to the Website’s `metadata.generation`.';
const VERDICT = '/registry/configmaps/default/drill';

const onHello =
  (check: (site: Website, view: LabView) => string | undefined): Check =>
  (view) => {
    const site = findHello(view);
    return typeof site === 'string' ? site : check(site, view);
  };
const started = (pattern: RegExp): Task =>
  optional(holds((view) => findStarts(view, pattern).length > 0));

export const define: Checklist = {
  tasks: [
    holds(isDefined),
    exists(siteKey('hello')),
    added(ranOnce((one) => ran(one, kubectlOn('get', '(web)?sites?')))),
  ],
};

export const create: Checklist = { tasks: [started(START_OPERATOR), { check: checkCreate }] };

export const own: Checklist = {
  tasks: [
    { check: onHello(checkHelloOwned) },
    optional(holds((view) => versionsOf(view, siteKey('temp'), 1).length > 0)),
    { check: checkTempDeleted },
  ],
};

export const status: Checklist = {
  tasks: [
    { check: onHello(checkReported) },
    { check: onHello(({ spec }) => (spec.replicas === 3 ? undefined : '')) },
    { check: onHello(checkFollows) },
  ],
};

export const drill: Checklist = {
  tasks: [started(EVENT_OPERATOR), optional(exists(VERDICT)), { check: checkDrill }],
};

function checkCreate(view: LabView): string | undefined {
  const site = findHello(view);
  return typeof site === 'string' ? site : checkDeployment(view, site);
}

function checkHelloOwned(site: Website, view: LabView): string | undefined {
  const deployment = readObject<Deployment>(view, deploymentKey('hello'));
  return deployment ? checkOwner(deployment, site) : checkDeployment(view, site);
}

function checkTempDeleted(view: LabView): string | undefined {
  const [last] = versionsOf(view, deploymentKey('temp'), 1);
  const isOwned = last?.metadata.ownerReferences?.some(({ kind }) => kind === 'Website');
  if (findObject(view, siteKey('temp'))) {
    return isOwned
      ? ''
      : 'The Website `temp` doesn’t own a Deployment yet. Is the operator running?';
  }
  if (!isOwned)
    return '`temp` never owned a Deployment. With the operator running, create it again.';
  return findObject(view, deploymentKey('temp')) && 'The Deployment `temp` is still there.';
}

function checkReported({ status: reported }: Website, view: LabView): string | undefined {
  if (reported?.readyReplicas === undefined) {
    return 'The Website has no `status.readyReplicas` yet. `kube.patchStatus` writes it.';
  }
  if (reported.observedGeneration === undefined) return SET_GENERATION;
  const recent = versionsOf(view, siteKey('hello'), HOT_WRITES);
  if (recent.length === HOT_WRITES && secondsSinceWrite(view, recent[0]!) < HOT_SECONDS) {
    return 'The operator is in a hot loop: every write changes the Website and triggers another.';
  }
  return undefined;
}

function checkFollows(site: Website, view: LabView): string | undefined {
  const { metadata, spec, status: reported = {} } = site;
  const problem = checkDeployment(view, site);
  if (problem !== undefined) return problem;
  if (reported.readyReplicas !== spec.replicas) {
    const stale = `Three pods are ready, but the status says ${reported.readyReplicas}.`;
    return `${stale} Does a change to the Deployment trigger a reconcile?`;
  }
  if (reported.observedGeneration !== metadata.generation) return SET_GENERATION;
  const isSettled = secondsSinceWrite(view, site) >= SETTLED_SECONDS;
  return isSettled ? undefined : 'The status is correct. Waiting for the writes to stop.';
}

function checkDrill(view: LabView): string | undefined {
  const verdict = readObject<ConfigMap>(view, VERDICT);
  if (!verdict) return 'With your operator running, run `bash drill.sh` and let it finish.';
  const failure = verdict.data?.['failure'];
  if (!failure) return checkCreate(view);
  const drillUs = view.programs.findLast((one) => matches(one, DRILL))?.atUs ?? 0;
  const lastStart = findStarts(view, START_OPERATOR).at(-1);
  const isRestarted = lastStart !== undefined && lastStart.startedUs > drillUs;
  if (!isRestarted && lastStart && matches(lastStart, EVENT_OPERATOR)) {
    return `That was \`event-operator.ts\`, not your code. Its first failure: ${failure}`;
  }
  return isRestarted || predatesEdit(view, verdict)
    ? 'You’ve changed or restarted the operator since the last drill. Run `bash drill.sh` again.'
    : `The last drill failed. ${failure}`;
}
