/* The guided steps. */
import type { ConfigMap, Deployment } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Check, LabView } from '../kit/definition/lesson.ts';
import { findStarts, kubectlOn, matches } from '../kit/checks/programs.ts';
import { goal, miss, type StateCheck, type Verdict } from '../kit/tasks/index.ts';
import { isRunning } from '../write-scheduler/reader-program.ts';
import {
  checkDeployment,
  checkOwner,
  deploymentKey,
  findHello,
  predatesEdit,
  secondsSinceStart,
  secondsSinceWrite,
  siteKey,
  START_OPERATOR,
  versionsOf,
  type Website,
} from './websites.ts';

const DRILL = /(ba)?sh .*drill\.sh/;
export const EVENT_OPERATOR = /node .*event-operator/;
/** `HOT_WRITES` writes to one Website within `HOT_SECONDS` mean that the operator is in a loop. */
const HOT_WRITES = 15;
const HOT_SECONDS = 6;
/** Timestamps are rounded down, so an age of 2 s guarantees a full second without a write. */
const SETTLED_SECONDS = 2;
/** A restarted operator reconciles every Website within this time, with or without a watch. */
const RESTART_SECONDS = 1;

const SET_GENERATION = 'Set `status.observedGeneration` to the Website’s `metadata.generation`.';
const VERDICT = '/registry/configmaps/default/drill';

export const onHello =
  (check: (site: Website, view: LabView) => string | undefined): Check =>
  (view) => {
    const site = findHello(view);
    return typeof site === 'string' ? site : check(site, view);
  };

/** A goal that opens again if a later edit to the operator breaks it. */
export function lasting(findMissing: Check): StateCheck {
  const judge = (view: LabView): Verdict => {
    const missing = findMissing(view);
    return missing === undefined ? 'done' : miss(missing);
  };
  return { judge, holds: judge };
}

export const started = (program: RegExp): StateCheck =>
  goal((view) => (isRunning(view, program) ? undefined : ''));

export const checkHelloExists = onHello(() => undefined);

export const tempCreated: StateCheck = {
  judge: (view) => (versionsOf(view, siteKey('temp'), 1).length > 0 ? 'done' : undefined),
};

/** One Deployment has had two specs, so the operator changed it instead of replacing it. */
export function checkPatched(site: Website, view: LabView): string | undefined {
  const problem = checkDeployment(view, site);
  if (problem !== undefined) return problem;
  const versions = versionsOf<Deployment>(view, deploymentKey('hello'), Infinity);
  const own = versions.filter(({ metadata }) => metadata.uid === versions.at(-1)!.metadata.uid);
  const specs = own.map(({ spec }) => `${spec.replicas} ${spec.template.spec.containers[0]?.args}`);
  if (new Set(specs).size > 1) return undefined;
  return site.metadata.generation === 1
    ? ''
    : 'This Deployment has never been patched. Give the Website another message.';
}

export function checkScaled({ spec }: Website): string | undefined {
  if (spec.replicas === 3) return undefined;
  return spec.replicas === 2 ? '' : `\`hello\` asks for ${spec.replicas} replicas, not 3.`;
}

export function checkCreate(view: LabView): string | undefined {
  const site = findHello(view);
  return typeof site === 'string' ? site : checkDeployment(view, site);
}

export function checkHelloOwned(site: Website, view: LabView): string | undefined {
  const deployment = readObject<Deployment>(view, deploymentKey('hello'));
  return deployment ? checkOwner(deployment, site) : checkDeployment(view, site);
}

const DELETE_DEPLOYMENT = kubectlOn('delete', 'deploy|deployments?');

export function checkTempDeleted(view: LabView): string | undefined {
  const [last] = versionsOf(view, deploymentKey('temp'), 1);
  const isOwned = last?.metadata.ownerReferences?.some(({ kind }) => kind === 'Website');
  if (findObject(view, siteKey('temp'))) {
    const deletion = view.programs.findLast((one) => matches(one, /kubectl delete /));
    const isLatest = deletion && deletion.atUs >= (view.latestLine?.atUs ?? 0);
    if (isLatest && deletion.code === 0 && matches(deletion, DELETE_DEPLOYMENT)) {
      return 'That deleted a Deployment. Delete its owner instead: the Website `temp`.';
    }
    return isOwned
      ? ''
      : 'The Website `temp` doesn’t own a Deployment yet. Is the operator running?';
  }
  if (!isOwned)
    return '`temp` never owned a Deployment. With the operator running, create it again.';
  return findObject(view, deploymentKey('temp')) && 'The Deployment `temp` is still there.';
}

export function checkReported({ status: reported }: Website, view: LabView): string | undefined {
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

export function checkFollows(site: Website, view: LabView): string | undefined {
  const { metadata, spec, status: reported = {} } = site;
  const problem = checkDeployment(view, site);
  if (problem !== undefined) return problem;
  if (reported.readyReplicas !== spec.replicas) {
    const stale = `Three pods are ready, but the status says ${reported.readyReplicas}.`;
    return `${stale} Does a change to the Deployment trigger a reconcile?`;
  }
  if (reported.observedGeneration !== metadata.generation) return SET_GENERATION;
  if (!hasFollowedDeployment(site, view)) {
    return (
      'The status is correct, but a restart or an edit refreshes it too. Delete a `hello` pod. ' +
      'If `readyReplicas` doesn’t dip, your operator isn’t watching Deployments.'
    );
  }
  const isSettled = secondsSinceWrite(view, site) >= SETTLED_SECONDS;
  return isSettled ? undefined : 'The status is correct. Waiting for the writes to stop.';
}

/** Whether the latest count was written with no restart or edit of the Website to prompt it. */
function hasFollowedDeployment(site: Website, view: LabView): boolean {
  const recent = versionsOf<Website>(view, siteKey('hello'), 3);
  const edits = recent.map(({ metadata: { annotations, generation, labels } }) =>
    JSON.stringify([annotations, generation, labels]),
  );
  return (
    new Set(edits).size === 1 &&
    recent.at(-2)?.status?.readyReplicas !== site.status?.readyReplicas &&
    secondsSinceStart(view) - secondsSinceWrite(view, site) > RESTART_SECONDS
  );
}

export function checkDrill(view: LabView): string | undefined {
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
