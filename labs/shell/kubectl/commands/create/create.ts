/*
 * `kubectl create`. This file creates objects from files, and lists the subcommands. Most other
 * files here build one kind from flags, as `kubectl create deployment` does, and object.ts sends
 * and prints the result.
 */
import { copyOf, type KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun, usageFailure, writeQuery } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { resourcePath } from '../../client/discovery.ts';
import { Failure, joinWithFiles, statusFailure } from '../../cli/failure.ts';
import {
  dryRunFlag,
  fileFlags,
  make,
  managerFlag,
  printFlags,
  validateFlag,
  type Flag,
} from '../../cli/flags.ts';
import { readEachManifest, readSources } from '../../objects/manifest.ts';
import { recordFlag, withChangeCause } from '../../objects/record.ts';
import { sendRaw } from '../../client/raw-request.ts';
import type { Session } from '../../client/session.ts';
import type { Target } from '../../objects/target.ts';

/** Flags shared by the commands that generate an object from their arguments. */
export const generatorFlags: readonly Flag[] = [
  ...printFlags,
  dryRunFlag,
  validateFlag,
  managerFlag('kubectl-create'),
  make.bool('save-config'),
];

export const createFlags: readonly Flag[] = [
  ...generatorFlags,
  ...fileFlags,
  recordFlag,
  make.text('raw'),
];

/** `kubectl create -f`. Source: kubectl pkg/cmd/create/create.go */
export function* create(session: Session): Task<number | Failure> {
  if (session.args.length > 0) {
    return usageFailure('create', `Unexpected args: [${session.args.join(' ')}]`);
  }
  if (session.list('filename').length === 0) {
    return new Failure('must specify one of -f and -k');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  if (session.isGiven('raw')) return yield* createRaw(session, client);
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const read = yield* readEachManifest(session, 'create');
  if (read instanceof Failure) return read;
  const { targets } = read;
  const failures: Failure[] = [];
  for (const target of targets) {
    const object = withChangeCause(session, withLastApplied(session, target.object!));
    const made =
      dryRun === 'client'
        ? object
        : yield* postObject(client, { ...target, object }, writeQuery(session, dryRun));
    if (made instanceof Failure) {
      failures.push(made);
      continue;
    }
    const code = yield* printChange(session, made, 'created', dryRun);
    if (code instanceof Failure) return code;
  }
  if (targets.length + read.failures.length === 0) {
    return new Failure('no objects passed to create');
  }
  return joinWithFiles(read.failures, failures) ?? 0;
}

function* createRaw(session: Session, client: Client): Task<number | Failure> {
  const sources = yield* readSources(session);
  if (sources instanceof Failure) return sources;
  const body = sources.map(({ text }) => text).join('');
  return yield* sendRaw(session, client, 'POST', { body });
}

/** Creates an object from a manifest. Errors are prefixed with the file name. */
export function* postObject(
  client: Client,
  { namespace, object, resource, source }: Target,
  query: Readonly<Record<string, string>>,
): Task<KubeObject | Failure> {
  const path = resourcePath(resource, namespace);
  const made = yield* client.call<KubeObject>('POST', path, { query, body: object! });
  return made instanceof Failure ? withSource(made, 'creating', source ?? '') : made;
}

/** Source: kubectl pkg/cmd/util/helpers.go `AddSourceToErr` */
export function withSource(failed: Failure, verb: string, source: string): Failure {
  const context = `error when ${verb} "${source}"`;
  if (failed.status) return statusFailure(failed.status, context);
  return new Failure(`${context}: ${failed.text}`);
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export function withLastApplied(session: Session, object: KubeObject): KubeObject {
  return session.isOn('save-config') ? annotateApplied(object) : object;
}

/** Adds the last-applied-configuration annotation, which a later `kubectl apply` diffs against. */
export function annotateApplied(object: KubeObject): KubeObject {
  const noted = withoutLastApplied(object);
  noted.metadata.annotations![LAST_APPLIED] = `${sortedJson(noted)}\n`;
  return noted;
}

export function withoutLastApplied(object: KubeObject): KubeObject {
  const plain = copyOf(object);
  plain.metadata.annotations = { ...plain.metadata.annotations };
  delete plain.metadata.annotations[LAST_APPLIED];
  return plain;
}

export function lastApplied({ metadata }: KubeObject): string | undefined {
  return metadata.annotations?.[LAST_APPLIED];
}

function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) => {
    if (typeof inner !== 'object' || inner === null || Array.isArray(inner)) return inner;
    return Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}
