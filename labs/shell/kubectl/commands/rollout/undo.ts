import { isSame, type KubeObject, type PodTemplate } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun } from '../../objects/change.ts';
import { DescribePage } from '../describe/page.ts';
import { describeTemplate } from '../describe/template.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { findRollouts, isDeployment, type Rollout } from './find-rollouts.ts';
import { findRevisions, type RolloutRevision } from './versions.ts';

const HASH = 'pod-template-hash';
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

const PAUSED =
  "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and " +
  'try again';

/** Rolls back to an earlier revision. Source: rollout_undo.go; polymorphichelpers/rollback.go */
export function* undo(session: Session): Task<number | Failure> {
  const { process } = session;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const found = yield* findRollouts(session, client, 'undo');
  if (found instanceof Failure) return found;
  const wanted = Number(session.text('to-revision'));
  for (const { object, path } of found) {
    if (object.metadata.annotations?.[LAST_APPLIED] !== undefined) {
      yield* process.warn(warnOfApply(object));
    }
    const versions = yield* findRevisions(client, object);
    if (versions instanceof Failure) return versions;
    const version = chooseVersion(versions, object, wanted);
    if (version instanceof Failure) return version;
    if (dryRun === 'client') {
      yield* printChange(session, object, describeVersion(object, version, process.wallUs), dryRun);
      continue;
    }
    if (isDeployment(object) && object.spec.paused) return new Failure(PAUSED);
    if (isSame(withoutHash(version.template), withoutHash(object.spec.template))) {
      const why = `current template already matches revision ${wanted}`;
      yield* printChange(session, object, `skipped rollback (${why})`, dryRun);
      continue;
    }
    const query = dryRun === 'server' ? { dryRun: 'All' } : {};
    const done = yield* client.call('PATCH', path, { ...patchTo(object, version), query });
    if (done instanceof Failure) {
      return new Failure(`failed restoring revision ${wanted}: ${done.text}`);
    }
    yield* printChange(session, object, 'rolled back', dryRun);
  }
  return 0;
}

function warnOfApply({ kind, metadata }: Rollout): string {
  const name = `${kind.toLowerCase()}s/${metadata.name}`;
  return (
    `Warning: resource ${name} was previously managed with 'kubectl apply'. Rolling back will ` +
    `not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future ` +
    "'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration " +
    'file instead.\n'
  );
}

/** `--dry-run=client` prints this pod template instead of "rolled back". */
function describeVersion({ kind }: Rollout, { template }: RolloutRevision, wallUs: number): string {
  const page = new DescribePage(wallUs);
  describeTemplate(page, template);
  return (kind === 'Deployment' ? '' : 'will roll back to ') + page.finish();
}

function patchTo(
  rollout: Rollout,
  version: RolloutRevision,
): { body: object; contentType: string } {
  const { template } = version;
  if (!isDeployment(rollout)) {
    const body = { spec: { template: { ...template, $patch: 'replace' } } };
    return { body, contentType: 'application/strategic-merge-patch+json' };
  }
  const annotations = annotationsOf(rollout.metadata, version.metadata);
  const body = [
    { op: 'replace', path: '/spec/template', value: withoutHash(template) },
    { op: 'replace', path: '/metadata/annotations', value: annotations },
  ];
  return { body, contentType: 'application/json-patch+json' };
}

/**
 * Computes the annotations after a rollback. Keys in `kept` retain their current values, and all
 * others come from the old revision.
 *
 * Source: `annotationsToSkip`
 */
function annotationsOf(
  now: KubeObject['metadata'],
  then: KubeObject['metadata'],
): Readonly<Record<string, string>> {
  const pick = ({ annotations = {} }: KubeObject['metadata'], isKept: boolean) =>
    Object.entries(annotations).filter(([key]) => kept.has(key) === isKept);
  return Object.fromEntries([...pick(now, true), ...pick(then, false)]);
}

const kept = new Set([
  LAST_APPLIED,
  'deployment.kubernetes.io/revision',
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
]);

/** Finds a revision by number. 0 means the previous revision. */
function chooseVersion(
  versions: ReadonlyMap<number, RolloutRevision>,
  { kind, metadata }: Rollout,
  wanted: number,
): RolloutRevision | Failure {
  if (wanted !== 0) {
    const none = `unable to find specified revision ${wanted} in history`;
    return versions.get(wanted) ?? new Failure(none);
  }
  const none =
    kind === 'Deployment'
      ? `no rollout history found for deployment ${JSON.stringify(metadata.name)}`
      : 'no last revision to roll back to';
  return [...versions.values()].at(-2) ?? new Failure(none);
}

function withoutHash({ metadata, spec }: PodTemplate): PodTemplate {
  const { [HASH]: _hash, ...labels } = metadata?.labels ?? {};
  return { metadata: { ...metadata, labels }, spec };
}
