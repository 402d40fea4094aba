import { isSame, type KubeObject, type Secret } from '../../../cluster/api/index.ts';
import { exitStatus, wait, type Process, type Task } from '../../../cluster/kernel/index.ts';
import { machineOf } from '../../../cluster/machine/index.ts';
import { spawnChild } from '../../procps/spawn-child.ts';
import { patchTypeOf } from '../objects/patch-type.ts';
import { patchFor } from './apply/patch-for.ts';
import { applyOnServer } from './apply/server-side.ts';
import { usageFailure } from '../objects/change.ts';
import type { Client } from '../client/client.ts';
import { withoutLastApplied } from './create/create.ts';
import { resourcePath } from '../client/discovery.ts';
import { Failure, joinFailures } from '../cli/failure.ts';
import { fileFlags, make, managerFlag, type Flag } from '../cli/flags.ts';
import { readEachManifest } from '../objects/manifest.ts';
import { withoutManagedFields } from '../printers/output.ts';
import type { Session } from '../client/session.ts';
import { targetPath, type Target } from '../objects/target.ts';
import { formatYaml } from '../printers/yaml.ts';

export const diffFlags: readonly Flag[] = [
  ...fileFlags,
  managerFlag('kubectl-client-side-apply'),
  make.text('selector', '', 'l'),
  make.bool('server-side'),
  make.bool('force-conflicts'),
  make.bool('show-managed-fields'),
  make.bool('show-secrets'),
  make.count('concurrency', '1'),
];

/**
 * Errors exit with 2, because 1 means that differences were found.
 *
 * Source: kubectl pkg/cmd/util/helpers.go `CheckDiffErr`
 */
const ERROR_EXIT_CODE = 2;

/**
 * `kubectl diff`: shows what `kubectl apply` would change, using a server-side dry run. Pruning
 * isn't modelled.
 *
 * Source: kubectl pkg/cmd/diff/diff.go
 */
export function* diff(session: Session): Task<number | Failure> {
  const { process } = session;
  const { files } = machineOf(process);
  const number = (): number => process.random.int(1e8, 4e9);
  const [live, merged] = [`/tmp/LIVE-${number()}`, `/tmp/MERGED-${number()}`];
  files.makeDirectory(live, true);
  files.makeDirectory(merged, true);
  const failed = yield* writeBoth(session, live, merged);
  const result = failed ?? (yield* compare(session, live, merged));
  for (const folder of [live, merged]) {
    for (const name of files.list(folder) ?? []) files.remove(`${folder}/${name}`);
    files.remove(folder);
  }
  return result instanceof Failure
    ? new Failure(result.text, result.customMessage, result.status, ERROR_EXIT_CODE)
    : result;
}

function* writeBoth(session: Session, live: string, merged: string): Task<Failure | undefined> {
  if (session.args.length > 0) {
    return usageFailure('diff', `Unexpected args: [${session.args.join(' ')}]`);
  }
  if (session.list('filename').length === 0) {
    return new Failure('must specify one of -f and -k');
  }
  if (session.isOn('force-conflicts') && !session.isOn('server-side')) {
    return new Failure('--force-conflicts only works with --server-side');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const read = yield* readEachManifest(session, 'get');
  if (read instanceof Failure) return read;
  const {
    failures: [unusable],
    targets,
  } = read;
  if (unusable) return unusable;
  const { files } = machineOf(session.process);
  const failures: Failure[] = [];
  for (const target of targets) {
    // Without a name, the path would be that of the whole collection.
    if (target.name === undefined) {
      failures.push(new Failure('resource name may not be empty'));
      continue;
    }
    const found = yield* client.get<KubeObject>(targetPath(target));
    const before = found instanceof Failure && found.isNotFound ? undefined : found;
    const after =
      before instanceof Failure ? before : yield* dryRunApply(session, client, target, before);
    if (before instanceof Failure || after instanceof Failure) {
      failures.push(after as Failure);
      continue;
    }
    const name = `${live}/${nameOf(target)}`;
    const [old, next] = shownOf(session, before, after);
    files.write(name, old === undefined ? '' : formatYaml(old));
    files.write(name.replace(live, merged), formatYaml(next));
  }
  return joinFailures(failures);
}

/** The object's file name in the diff, such as `apps.v1.Deployment.default.web`. */
function nameOf({ name, namespace, resource }: Target): string {
  const { group, kind, version } = resource;
  return [...(group === '' ? [] : [group]), version, kind, namespace, name].join('.');
}

function* dryRunApply(
  session: Session,
  client: Client,
  target: Target,
  before: KubeObject | undefined,
): Task<KubeObject | Failure> {
  if (session.isOn('server-side')) {
    const applied = yield* applyOnServer(session, target, 'server');
    return applied instanceof Failure ? applied : applied.object;
  }
  const query = { dryRun: 'All', fieldManager: session.text('field-manager') };
  const { namespace, object, resource } = target;
  if (before === undefined) {
    return yield* client.call('POST', resourcePath(resource, namespace), { query, body: object! });
  }
  const { type, contentType } = patchTypeOf(resource);
  const body = patchFor(type, withoutLastApplied(object!), before);
  if (Object.keys(body).length === 0) return before;
  return yield* client.call('PATCH', targetPath(target), { query, body, contentType });
}

function shownOf(
  session: Session,
  before: KubeObject | undefined,
  after: KubeObject,
): readonly [KubeObject | undefined, KubeObject] {
  const isWhole = session.isOn('show-managed-fields');
  const bare = (object: KubeObject): KubeObject => {
    return isWhole ? object : (withoutManagedFields(object) as KubeObject);
  };
  const [old, next] = [before && bare(before), bare(after)];
  if (after.kind !== 'Secret' || session.isOn('show-secrets')) return [old, next];
  return [old && masked(old, next, 'before'), masked(next, old, 'after')];
}

/** Hides a Secret's values and shows only which ones changed. Source: diff.go `Masker` */
function masked(secret: Secret, other: Secret | undefined, when: string): KubeObject {
  if (secret.data === undefined) return secret;
  const entries = Object.entries(secret.data).map(([key, value]) => {
    const isChanged = other?.data?.[key] !== undefined && !isSame(other.data[key], value);
    return [key, isChanged ? `*** (${when})` : '***'];
  });
  return { ...secret, data: Object.fromEntries(entries) } as KubeObject;
}

/**
 * Runs the diff program on the two directories. Returns its exit code: 0 if they match, 1 if not.
 */
function* compare(session: Session, live: string, merged: string): Task<number | Failure> {
  const { env, process } = session;
  const [program = '', ...words] = (env['KUBECTL_EXTERNAL_DIFF'] ?? '').split(' ');
  const given = words.filter((word) => /^[a-zA-Z0-9-=]+$/.test(word));
  const argv = program === '' ? ['diff', '-u', '-N'] : [program, ...given];
  const child = spawnChild(process, [...argv, live, merged], env);
  if ('why' in child) {
    const why = `exec: "${argv[0]}": executable file not found in $PATH`;
    return new Failure(`failed to run "${argv[0]}": ${why}`);
  }
  return exitStatus(yield* wait((child as Process).exited));
}
