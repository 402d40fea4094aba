/*
 * `kubectl get` lists objects, and watch.ts adds `--watch`. By default, it asks the API server for
 * a table, so the columns are defined with each kind in labs/cluster/api/. The other output formats
 * are in ../../printers/.
 */
import type { KubeList, KubeObject } from '../../../../cluster/api/index.ts';
import { loadModule, type Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { groupVersion, kindPrefix } from '../../client/discovery.ts';
import { Failure, severalFailures } from '../../cli/failure.ts';
import { fileFlags, make, printFlags, selectorFlags, type Flag } from '../../cli/flags.ts';
import { readManifests } from '../../objects/manifest.ts';
import { checkOutput, formatOutput, isTableOutput, listOf } from '../../printers/output.ts';
import { sendRaw } from '../../client/raw-request.ts';
import type { Session } from '../../client/session.ts';
import { formatTable, TABLE_ACCEPT, type Table, type TableRow } from '../../printers/table.ts';
import { tableOptions } from '../../printers/table-options.ts';
import { tableStyle } from '../../../tab-writer.ts';
import {
  enhanceListError,
  readTargets,
  selectorQuery,
  targetPath,
  type Target,
} from '../../objects/target.ts';

export const getFlags: readonly Flag[] = [
  ...printFlags,
  ...selectorFlags,
  ...fileFlags,
  make.bool('watch', 'w'),
  make.bool('watch-only'),
  make.bool('output-watch-events'),
  make.bool('no-headers'),
  make.bool('show-labels'),
  make.bool('show-kind'),
  make.bool('ignore-not-found'),
  make.list('label-columns', 'L'),
  make.text('sort-by'),
  make.text('subresource'),
  make.count('chunk-size', '500'),
  make.text('raw'),
];

const NO_TYPE =
  'You must specify the type of resource to get. Use "kubectl api-resources" for a complete ' +
  'list of ' +
  'supported resources.\n\nerror: Required resource not specified.\n' +
  'Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl ' +
  'explain ' +
  "pods).\nSee 'kubectl get -h' for help and examples";

/** Source: kubectl pkg/cmd/get/get.go */
export function* get(session: Session): Task<number | Failure> {
  const { args } = session;
  if (session.isGiven('raw')) return yield* getRaw(session);
  if (args.length === 0 && session.list('filename').length === 0) {
    return new Failure(NO_TYPE, NO_TYPE);
  }
  const wrong = checkOutput(session);
  if (wrong) return wrong;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const named =
    args.length > 0 ? yield* readTargets(session, args) : yield* readManifests(session, 'get');
  if (named instanceof Failure) return named;
  const subresource = session.text('subresource');
  if (subresource !== '' && named.some(({ name }) => name === undefined)) {
    return new Failure('subresource cannot be used when bulk resources are specified');
  }
  const targets = named.map((target) => ({ ...target, subresource }));
  if (session.isOn('watch') || session.isOn('watch-only')) {
    const { getWatched } = yield* loadModule('kubectl-watch');
    return yield* getWatched(session, client, targets);
  }
  return isTableOutput(session)
    ? yield* printTables(session, client, targets)
    : yield* printObjects(session, client, targets);
}

function* getRaw(session: Session): Task<number | Failure> {
  if (session.args.length > 0) {
    return new Failure('arguments may not be passed when --raw is specified');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  return yield* sendRaw(session, client, 'GET');
}

/** Fetches one object or a paginated list as a server-side Table. */
function* fetchTable(session: Session, client: Client, target: Target): Task<Table | Failure> {
  const query: Record<string, string> = {};
  if (target.name === undefined) {
    Object.assign(query, selectorQuery(session));
    if (session.text('chunk-size') !== '0') query['limit'] = session.text('chunk-size');
  }
  if (session.text('sort-by') !== '') query['includeObject'] = 'Object';
  const rows: TableRow[] = [];
  for (;;) {
    const table = yield* client.get<Table>(targetPath(target), query, TABLE_ACCEPT);
    if (table instanceof Failure) {
      return target.name === undefined ? enhanceListError(table, session, target) : table;
    }
    rows.push(...(table.rows ?? []));
    const next = table.metadata?.continue;
    if (next === undefined || next === '') return { ...table, rows };
    query['continue'] = next;
  }
}

interface Group {
  readonly target: Target;
  readonly columns: NonNullable<Table['columnDefinitions']>;
  readonly rows: readonly TableRow[];
}

function* printTables(
  session: Session,
  client: Client,
  targets: readonly Target[],
): Task<number | Failure> {
  const groups: Group[] = [];
  const failures: Failure[] = [];
  for (const target of targets) {
    const table = yield* fetchTable(session, client, target);
    if (table instanceof Failure) {
      if (!(table.isNotFound && session.isOn('ignore-not-found'))) failures.push(table);
    } else groups.push({ target, columns: table.columnDefinitions ?? [], rows: table.rows ?? [] });
  }
  const text = yield* formatGroups(session, merge(groups));
  if (text instanceof Failure) return text;
  yield* session.process.print(text);
  const failed = severalFailures(failures);
  if (failed) return failed;
  if (text === '' && !session.isOn('ignore-not-found')) {
    const isInside = targets.every(({ namespace }) => namespace !== '');
    const where = isInside ? ` in ${session.namespace} namespace.` : '';
    yield* session.process.warn(`No resources found${where}\n`);
  }
  return 0;
}

/** Merges consecutive groups of the same resource type. */
function merge(groups: readonly Group[]): Group[] {
  const merged: Group[] = [];
  for (const group of groups) {
    const last = merged.at(-1);
    if (last?.target.resource === group.target.resource) {
      merged[merged.length - 1] = { ...last, rows: [...last.rows, ...group.rows] };
    } else merged.push(group);
  }
  return merged;
}

function* formatGroups(session: Session, groups: readonly Group[]): Task<string | Failure> {
  const hasKinds = groups.length > 1 || session.isOn('show-kind');
  const texts: string[] = [];
  for (const { columns, rows, target } of groups) {
    if (rows.length === 0) continue;
    const sorted = yield* sortItems(session, rows, (row: TableRow) => row.object);
    if (sorted instanceof Failure) return sorted;
    const prefix = hasKinds ? kindPrefix(target.resource) : undefined;
    texts.push(formatTable(columns, sorted, tableOptions(session, target, prefix), tableStyle));
  }
  return texts.join(session.isOn('no-headers') ? '' : '\n');
}

function* printObjects(
  session: Session,
  client: Client,
  targets: readonly Target[],
): Task<number | Failure> {
  const items: KubeObject[] = [];
  const failures: Failure[] = [];
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target, session.text('chunk-size'));
    if (!(found instanceof Failure)) items.push(...found);
    else if (!(found.isNotFound && session.isOn('ignore-not-found'))) failures.push(found);
  }
  const isSingle = targets.length === 1 && targets[0]!.name !== undefined;
  if (isSingle && items.length === 0) return severalFailures(failures) ?? 0;
  const sorted = yield* sortItems(session, items, (item) => item);
  if (sorted instanceof Failure) return sorted;
  const text = formatOutput(session, isSingle ? items[0]! : listOf(sorted));
  if (text instanceof Failure) return text;
  yield* session.process.print(text ?? '');
  return severalFailures(failures) ?? 0;
}

/** Fetches one object or a whole list. Fills in `apiVersion` and `kind`, which list items omit. */
export function* fetchObjects(
  session: Session,
  client: Client,
  target: Target,
  chunk?: string,
): Task<readonly KubeObject[] | Failure> {
  const path = targetPath(target);
  if (target.name !== undefined) {
    const object = yield* client.get<KubeObject>(path);
    return object instanceof Failure ? object : [object];
  }
  const { resource } = target;
  const items = yield* fetchAll(client, path, selectorQuery(session), chunk);
  if (items instanceof Failure) return enhanceListError(items, session, target);
  const named = { apiVersion: groupVersion(resource), kind: resource.kind };
  return items.map((item) => ({ ...item, ...named }));
}

/** Lists a collection, following `continue` tokens. */
export function* fetchAll<T extends KubeObject>(
  client: Client,
  path: string,
  asked: Readonly<Record<string, string>>,
  chunk = '500',
): Task<readonly T[] | Failure> {
  const query: Record<string, string> = { ...asked, ...(chunk !== '0' && { limit: chunk }) };
  const items: T[] = [];
  for (;;) {
    const list = yield* client.get<KubeList<T>>(path, query);
    if (list instanceof Failure) return list;
    items.push(...list.items);
    const next = list.metadata.continue;
    if (next === undefined || next === '') return items;
    query['continue'] = next;
  }
}

function* sortItems<Item>(
  session: Session,
  items: readonly Item[],
  objectOf: (item: Item) => KubeObject,
): Task<readonly Item[] | Failure> {
  const expression = session.text('sort-by');
  if (expression === '') return items;
  return (yield* loadModule('kubectl-jsonpath')).sortBy(expression, items, objectOf);
}
