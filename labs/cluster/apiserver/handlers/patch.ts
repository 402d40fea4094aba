import {
  applyMergePatch,
  badRequest,
  normalizeObject,
  copyOf,
  decodeAs,
  formatGoValue,
  describeUnknownFields,
  describeUnstructured,
  failure,
  invalid,
  invalidValue,
  isFields,
  isStatus,
  MergeError,
  applyStrategicMergePatch,
  type FieldErrorHandler,
  type Json,
  type JsonFields,
  type Kind,
  type KubeObject,
  type Status,
} from '../../api/index.ts';
import { loadModule, type Task } from '../../kernel/index.ts';
import { checkSize } from './decode.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import { parseBody } from './parse-json.ts';

/** A parsed patch. It returns the patched object without mutating the current one. */
export type Patch = (current: KubeObject) => KubeObject | Status;

/**
 * Parses a JSON patch, a merge patch or a strategic merge patch.
 *
 * Source: apiserver endpoints/handlers/patch.go; RFC 6902, RFC 7386
 *
 * @param onFieldFaults Receives unknown and duplicate fields.
 * @returns The patch, or a 400, 413 or 415 Status. The patch itself returns a 422 if it doesn't
 * apply or its result can't be decoded.
 */
export function* readPatch(
  type: string,
  request: Pick<ApiRequest, 'body' | 'parsed'>,
  kind: Kind,
  onFieldFaults: FieldErrorHandler,
  subresource = '',
): Task<Patch | Status> {
  const tooLarge = checkSize(request.body);
  if (tooLarge) return tooLarge;
  const isKnown = /^application\/(json|merge|strategic-merge)-patch\+json$/.test(type);
  // Strategic merge needs the merge keys from a Go type, which custom resources don't have.
  if (kind.customListKind && (!isKnown || type.includes('strategic'))) {
    const accepted = UNKNOWN_TYPE.replace(/, application\/(strategic|apply-patch\+cbor)[^,]*/g, '');
    return failure(415, 'UnsupportedMediaType', accepted);
  }
  if (!isKnown) return failure(415, 'UnsupportedMediaType', UNKNOWN_TYPE);
  const json = parseBody(request, kind);
  if ('error' in json) {
    const isMerge = type === 'application/merge-patch+json';
    return badRequest(isMerge ? `error decoding patch: ${json.error}` : json.error);
  }
  const patch = json.value as Json;
  const { duplicates } = json;
  const keepsSpec = subresource === 'status' && isFields(patch) && !('spec' in patch);
  const target = { kind, onFieldFaults, keepsSpec };
  if (type === 'application/json-patch+json') {
    const { applyOperations, findUnknownFields, readOperations } = yield* loadModule('json-patch');
    const operations = readOperations(patch);
    if (isStatus(operations)) return operations;
    const faults = [...duplicates, ...findUnknownFields(operations)].map(
      (fault) => `json patch ${fault}`,
    );
    return (current) => {
      const patched = applyOperations(copyOf(current) as unknown as Json, operations);
      if (patched instanceof Error) return failure(422, '', patched.message);
      return patched === undefined ? DOES_NOT_APPLY : decode(patched, target, faults);
    };
  }
  const isStrategic = type.startsWith('application/strategic');
  if (!isFields(patch)) return badRequest(isStrategic ? NO_MAP : 'Invalid JSON Patch');
  return (current) => {
    const before = current as unknown as JsonFields;
    if (!isStrategic) return decode(applyMergePatch(before, patch), target, duplicates);
    const merged = applyStrategicMergePatch(kind.kind, before, patch);
    // Upstream also omits the reason here, but returns status 500.
    if (merged instanceof MergeError) return failure(422, '', merged.message);
    return decode(merged, target, duplicates, patch);
  };
}

interface Target {
  readonly kind: Kind;
  readonly onFieldFaults: FieldErrorHandler;
  /** The registry will put the stored spec back, so decoding it again would be wasted. */
  readonly keepsSpec: boolean;
}

/** Decodes the patched JSON as the given kind. `strategic` is set for a strategic merge patch. */
function decode(
  json: Json,
  { kind, onFieldFaults, keepsSpec }: Target,
  faults: readonly string[],
  strategic?: Json,
): KubeObject | Status {
  const describe = strategic === undefined ? undefined : describeUnstructured;
  const needed = keepsSpec && isFields(json) && json['spec'] ? { ...json, spec: {} } : json;
  const decoded =
    kind.schema?.decode(json ?? {}) ??
    decodeAs<Partial<KubeObject>>(kind.typeName ?? kind.kind, needed ?? {}, describe);
  const why =
    typeof decoded === 'string'
      ? decoded
      : onFieldFaults([...faults, ...decoded.unknown.map(describeUnknownFields)]);
  if (why === undefined && typeof decoded !== 'string') return normalizeObject(decoded.value, kind);
  const shown = strategic === undefined ? JSON.stringify(json) : formatGoValue(strategic);
  return invalid({ group: '', kind: '' }, '', [invalidValue('patch', shown, why!)]);
}

const UNKNOWN_TYPE =
  'the body of the request was in an unknown format - accepted media types include: ' +
  'application/json-patch+json, application/merge-patch+json, ' +
  'application/strategic-merge-patch+json, application/apply-patch+yaml, ' +
  'application/apply-patch+cbor';

const NO_MAP = 'json: cannot unmarshal array into Go value of type map[string]interface {}';

const DOES_NOT_APPLY = failure(
  422,
  'Invalid',
  'the server rejected our request due to an error in our request',
  {},
);
