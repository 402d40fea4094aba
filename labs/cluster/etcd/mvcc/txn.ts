import type {
  Compare,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '../../client/etcd/index.ts';
import type { Store, StoreError } from './store.ts';

/** A response without its header, which the server adds later. */
export type HeaderlessBody = Readonly<Record<string, unknown>>;

export function applyRange(store: Store, request: RangeRequest): HeaderlessBody | StoreError {
  const result = store.range(request);
  return typeof result === 'string' ? result : { ...result };
}

export function applyPut(store: Store, request: PutRequest): HeaderlessBody | StoreError {
  const result = store.transact(() => store.put(request));
  if (typeof result === 'string') return result;
  return request.prev_kv && result.previous ? { prev_kv: result.previous } : {};
}

export function applyDeleteRange(store: Store, request: DeleteRangeRequest): HeaderlessBody {
  const deleted = store.transact(() => store.deleteRange(request));
  return { deleted: deleted.length, prev_kvs: request.prev_kv ? deleted : [] };
}

/**
 * Evaluates the comparisons, then runs the success or failure branch as one revision.
 *
 * Reads at an unavailable revision and invalid puts are detected up front, so a transaction that
 * returns an error changes nothing.
 *
 * @see etcd server/etcdserver/apply.go `applyTxn`
 */
export function applyTxn(store: Store, request: TxnRequest): HeaderlessBody | StoreError {
  const path = choosePath(store, request);
  const error = checkPath(store, path);
  if (error) return error;
  return store.transact(() => runTxn(store, path));
}

/** The branch that will run, including the chosen branches of nested transactions. */
interface Path {
  readonly succeeded: boolean;
  readonly operations: readonly { readonly op: RequestOp; readonly inner?: Path }[];
}

function choosePath(store: Store, request: TxnRequest): Path {
  const succeeded = request.compare.every((compare) => isTrue(store, compare));
  const operations = (succeeded ? request.success : request.failure).map((op) =>
    'txn' in op ? { op, inner: choosePath(store, op.txn) } : { op },
  );
  return { succeeded, operations };
}

function checkPath(store: Store, path: Path): StoreError | undefined {
  for (const { op, inner } of path.operations) {
    const error = inner ? checkPath(store, inner) : checkOperation(store, op);
    if (error) return error;
  }
  return undefined;
}

function checkOperation(store: Store, op: RequestOp): StoreError | undefined {
  if ('range' in op) {
    const result = store.range({ ...op.range, count_only: true });
    return typeof result === 'string' ? result : undefined;
  }
  return 'put' in op ? store.checkPut(op.put) : undefined;
}

function runTxn(store: Store, path: Path): HeaderlessBody {
  const responses = path.operations.map(({ op, inner }) => {
    if (inner) return { txn: runTxn(store, inner) };
    if ('range' in op) return { range: applyRange(store, op.range) };
    if ('put' in op) return { put: applyPut(store, op.put) };
    if ('delete_range' in op) return { delete_range: applyDeleteRange(store, op.delete_range) };
    throw new Error('txn: an operation of no kind');
  });
  return { succeeded: path.succeeded, responses };
}

/** A comparison must hold for every key in its range. An empty range acts like a missing key. */
function isTrue(store: Store, compare: Compare): boolean {
  const { key, range_end } = compare;
  const result = store.range({ key, ...(range_end !== undefined && { range_end }) });
  const kvs = typeof result === 'string' ? [] : result.kvs;
  if (kvs.length === 0) {
    if (compare.target === 'VALUE') return false;
    return holds(compare, compare.target === 'LEASE' ? '0' : 0);
  }
  const field = (
    {
      VERSION: 'version',
      CREATE: 'create_revision',
      MOD: 'mod_revision',
      VALUE: 'value',
      LEASE: 'lease',
    } as const
  )[compare.target];
  return kvs.every((kv) => holds(compare, kv[field] ?? '0'));
}

function holds({ result, operand }: Compare, actual: string | number): boolean {
  switch (result) {
    case 'EQUAL':
      return actual === operand;
    case 'NOT_EQUAL':
      return actual !== operand;
    case 'GREATER':
      return actual > operand;
    default:
      return actual < operand;
  }
}
