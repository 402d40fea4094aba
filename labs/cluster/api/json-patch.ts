import { sizeOfText } from './base64.ts';
import { describeUnknownFields } from './decode-object.ts';
import type { Json } from './json.ts';
import { copyOf, isSame } from './object.ts';
import { badRequest, failure, type Status } from './status.ts';

type Place = Json[] | { [key: string]: Json };

/** A JSON Patch operation (RFC 6902). */
export interface Operation {
  readonly op: string;
  readonly path?: string;
  readonly from?: string;
  readonly value?: Json;
}

/** Source: apiserver endpoints/handlers/patch.go `maxJSONPatchOperations` */
const OPERATIONS_MAX = 10_000;

/** In bytes. Each copy can double the document. Source: apiserver `JSONPatchMaxCopyBytes` */
export const COPY_BYTES_MAX = 3 * 1_024 * 1_024;

/**
 * Returns the operations, or a 400 or 413 Status worded as in evanphx/json-patch and the API
 * server.
 */
export function readOperations(patch: Json): readonly Operation[] | Status {
  const cannot = 'json: cannot unmarshal';
  if (!Array.isArray(patch)) {
    const what = typeof patch === 'object' ? 'object' : typeof patch;
    return badRequest(`${cannot} ${what} into Go value of type jsonpatch.Patch`);
  }
  const odd = patch.find((one) => typeof one !== 'object' || one === null || Array.isArray(one));
  if (odd !== undefined) {
    const what = Array.isArray(odd) ? 'array' : typeof odd;
    return badRequest(`${cannot} ${what} into Go value of type jsonpatch.Operation`);
  }
  if (patch.length <= OPERATIONS_MAX) return patch as readonly object[] as readonly Operation[];
  const most = `The allowed maximum operations in a JSON patch is ${OPERATIONS_MAX}`;
  return failure(413, 'RequestEntityTooLarge', `${most}, got ${patch.length}`);
}

const known = new Set(['op', 'path', 'from', 'value']);

/** Returns messages such as `unknown field "[0].valeu"`. */
export function findUnknownFields(operations: readonly Operation[]): string[] {
  return operations.flatMap((operation, at) =>
    Object.keys(operation)
      .filter((key) => !known.has(key))
      .map((key) => describeUnknownFields(`[${at}].${key}`)),
  );
}

/**
 * Patches the document in place. Returns undefined if an operation fails, or an Error if the copy
 * limit is exceeded.
 */
export function applyOperations(
  document: Json,
  operations: readonly Operation[],
): Json | Error | undefined {
  const root: Place = { '': document };
  let copied = 0;
  for (const operation of operations) {
    const source = operation.op === 'copy' ? find(root, operation.from) : undefined;
    if (source) copied += sizeOfText(JSON.stringify(read(source) ?? null));
    if (copied > COPY_BYTES_MAX) {
      return new Error(`the patch copies ${copied} bytes, exceeding the limit ${COPY_BYTES_MAX}`);
    }
    if (!applyOperation(root, operation)) return undefined;
  }
  return root[''];
}

function applyOperation(root: Place, { op, path, from, value = null }: Operation): boolean {
  const target = find(root, path);
  if (target === undefined) return false;
  switch (op) {
    case 'test':
      return isSame(read(target) ?? null, value);
    case 'remove':
      return remove(target);
    case 'replace':
      return read(target) !== undefined && remove(target) && add(target, copyOf(value));
    case 'add':
      return add(target, copyOf(value));
    case 'copy':
    case 'move': {
      const source = find(root, from);
      const found = source && read(source);
      if (source === undefined || found === undefined) return false;
      return (op === 'copy' || remove(source)) && addAt(root, path, copyOf(found));
    }
    default:
      return false;
  }
}

/** A resolved JSON pointer: the parent container and the key within it. */
interface Target {
  readonly place: Place;
  readonly key: string;
}

function find(root: Place, path: unknown): Target | undefined {
  if (typeof path !== 'string') return undefined;
  const keys = path.split('/').map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  let place: Json | undefined = root;
  for (const key of keys.slice(0, -1)) {
    if (typeof place !== 'object' || place === null) return undefined;
    place = read({ place, key });
  }
  if (typeof place !== 'object' || place === null) return undefined;
  return { place, key: keys.at(-1)! };
}

/** Parses an array index, where -1 is the last item. Returns undefined if it's out of range. */
function indexOf(key: string, end: number): number | undefined {
  if (!/^-?\d+$/.test(key)) return undefined;
  const index = Number(key) < 0 ? end + Number(key) : Number(key);
  return index >= 0 && index < end ? index : undefined;
}

function read({ place, key }: Target): Json | undefined {
  if (!Array.isArray(place)) return Object.hasOwn(place, key) ? place[key] : undefined;
  const index = indexOf(key, place.length);
  return index === undefined ? undefined : place[index];
}

function remove({ place, key }: Target): boolean {
  if (!Array.isArray(place)) return Object.hasOwn(place, key) && delete place[key];
  const index = indexOf(key, place.length);
  return index !== undefined && place.splice(index, 1).length === 1;
}

function add({ place, key }: Target, value: Json): boolean {
  if (!Array.isArray(place)) {
    place[key] = value;
    return true;
  }
  const index = key === '-' ? place.length : indexOf(key, place.length + 1);
  if (index === undefined) return false;
  place.splice(index, 0, value);
  return true;
}

/** Resolves the path again, because the removal in a `move` may have shifted the target. */
function addAt(root: Place, path: unknown, value: Json): boolean {
  const target = find(root, path);
  return target !== undefined && add(target, value);
}
