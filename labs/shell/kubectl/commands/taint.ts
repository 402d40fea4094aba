import {
  isLabelValue,
  isQualifiedName,
  type Node,
  type Taint,
} from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import {
  printChange,
  readDryRun,
  usageFailure,
  writeQuery,
  type DryRun,
} from '../objects/change.ts';
import type { Client } from '../client/client.ts';
import { Failure, joinFailures } from '../cli/failure.ts';
import { findObjects, type FoundObject } from '../objects/find-objects.ts';
import {
  dryRunFlag,
  make,
  managerFlag,
  printFlags,
  validateFlag,
  type Flag,
} from '../cli/flags.ts';
import type { Session } from '../client/session.ts';
import { targetPath } from '../objects/target.ts';

export const taintFlags: readonly Flag[] = [
  ...printFlags,
  dryRunFlag,
  validateFlag,
  managerFlag('kubectl-taint'),
  make.text('selector', '', 'l'),
  make.bool('overwrite'),
  make.bool('all'),
];

/** A taint from the command line. The effect is optional when removing a taint. */
type TaintSpec = Pick<Taint, 'key' | 'value'> & { readonly effect?: Taint['effect'] };

interface Options {
  readonly added: readonly Taint[];
  readonly removed: readonly TaintSpec[];
}

/** Source: kubectl pkg/cmd/taint/taint.go, utils.go */
export function* taint(session: Session): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const isTaint = (word: string): boolean => /[=:]|-$/.test(word);
  const first = session.args.findIndex(isTaint);
  const resources = first < 0 ? session.args : session.args.slice(0, first);
  const specs = first < 0 ? [] : session.args.slice(first);
  const late = specs.find((word) => !isTaint(word));
  if (late !== undefined) {
    return new Failure(`all resources must be specified before taint changes: ${late}`);
  }
  if (resources.length === 0) {
    return new Failure('one or more resources must be specified as <resource> <name>');
  }
  if (specs.length === 0) return new Failure('at least one taint update is required');
  const options = readOptions(specs);
  if (typeof options === 'string') return usageFailure('taint', options);
  const wrong =
    (yield* checkType(session, resources[0]!)) ?? checkChoice(session, resources, options);
  if (wrong) return wrong;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, ['nodes', ...resources.slice(1)]);
  if (chosen instanceof Failure) return chosen;
  const { failures, found } = chosen;
  for (const one of found) {
    const done = yield* taintNode(session, client, one, options, dryRun);
    if (done instanceof Failure) failures.push(done);
  }
  return joinFailures(failures) ?? 0;
}

function* checkType(session: Session, word: string): Task<Failure | undefined> {
  const discovery = yield* session.discovery();
  if (discovery instanceof Failure) return discovery;
  const resource = yield* discovery.find(word.toLowerCase());
  if (resource instanceof Failure) return resource;
  if (resource.kind === 'Node') return undefined;
  const why = 'only node types are supported';
  return new Failure(`invalid resource type ${word.toLowerCase()}, ${why}`);
}

function checkChoice(
  session: Session,
  resources: readonly string[],
  { added, removed }: Options,
): Failure | undefined {
  const both = removed.filter(({ effect, key }) =>
    added.some((one) => one.key === key && (effect === undefined || one.effect === effect)),
  );
  if (both.length > 0) {
    const named = both.map(({ effect = '', key }) => `${key}=${effect}`).join(', ');
    const why = 'can not both modify and remove the following taint(s) in the same command';
    return new Failure(`${why}: ${named}`);
  }
  const isSelecting = session.text('selector') !== '';
  if (session.isOn('all') && isSelecting) {
    return new Failure("setting 'all' parameter with a non empty selector is prohibited");
  }
  if (session.isOn('all') || isSelecting || resources.length > 1) return undefined;
  const why = "at least one resource name must be specified since 'all' parameter is not set";
  return new Failure(why);
}

function readOptions(specs: readonly string[]): Options | string {
  const added: Taint[] = [];
  const removed: TaintSpec[] = [];
  for (const spec of specs) {
    const mark = parseTaint(spec.replace(/-$/, ''));
    if (typeof mark === 'string') return mark;
    const { effect, key } = mark;
    if (spec.endsWith('-')) removed.push({ key, ...(effect && { effect }) });
    else if (effect === undefined) return `invalid taint spec: ${spec}`;
    else if (added.some((one) => one.key === key && one.effect === effect)) {
      const shown = `{${key} ${mark.value ?? ''} ${effect} <nil>}`;
      return `duplicated taints with the same key and effect: ${shown}`;
    } else added.push({ ...mark, effect });
  }
  return { added, removed };
}

/** Parses `key=value:Effect`, `key:Effect` or `key`. */
function parseTaint(spec: string): TaintSpec | string {
  const refuse = (why: readonly string[] = []): string => {
    return `invalid taint spec: ${spec}${why.length > 0 ? `, ${why.join('; ')}` : ''}`;
  };
  const [pair = '', effect, ...more] = spec.split(':');
  if (more.length > 0) return refuse();
  const [key = '', value, ...rest] = effect === undefined ? [pair] : pair.split('=');
  if (effect !== undefined && !/^(NoSchedule|PreferNoSchedule|NoExecute)$/.test(effect)) {
    return `invalid taint effect: ${effect}, unsupported taint effect`;
  }
  if (rest.length > 0) return refuse();
  const faults = [...isLabelValue(value ?? ''), ...isQualifiedName(key)];
  if (faults.length > 0) return refuse(faults);
  return { key, ...(value && { value }), ...(effect && { effect: effect as Taint['effect'] }) };
}

function* taintNode(
  session: Session,
  client: Client,
  { object, target }: FoundObject,
  { added, removed }: Options,
  dryRun: DryRun,
): Task<number | Failure> {
  const old = (object as Node).spec?.taints ?? [];
  const isOverwriting = session.isOn('overwrite');
  const taken = old.filter((one) => added.some((other) => isMatch(one, other)));
  if (taken.length > 0 && !isOverwriting) {
    const keys = taken.map(({ key }) => key).join(',');
    const what = `already has ${keys} taint(s) with same effect(s) and --overwrite is false`;
    return new Failure(`node ${target.name} ${what}`);
  }
  let taints = [...added, ...old.filter((one) => !taken.includes(one))];
  const isAdded = taints.length !== old.length;
  const missing: Failure[] = [];
  for (const mark of removed) {
    const kept = taints.filter((one) => !isMatch(one, mark));
    if (kept.length === taints.length) {
      missing.push(
        new Failure(`taint "${mark.key}${mark.effect ? `:${mark.effect}` : ''}" not found`),
      );
    }
    taints = kept;
  }
  if (missing.length > 0) return joinFailures(missing)!;
  const isChanged = (isAdded && removed.length > 0) || isOverwriting;
  const operation = isChanged ? 'modified' : isAdded ? 'tainted' : 'untainted';
  const changed: Node = { ...(object as Node), spec: { ...(object as Node).spec, taints } };
  if (dryRun === 'client') return yield* printChange(session, changed, operation, dryRun);
  const call = {
    query: writeQuery(session, dryRun),
    body: { spec: { taints: taints.length > 0 ? taints : null } },
    contentType: 'application/strategic-merge-patch+json',
  };
  const answer = yield* client.call<Node>('PATCH', targetPath(target), call);
  if (answer instanceof Failure) return answer;
  return yield* printChange(session, answer, operation, dryRun);
}

function isMatch(taint: Taint, { effect, key }: TaintSpec): boolean {
  return taint.key === key && (effect === undefined || taint.effect === effect);
}
