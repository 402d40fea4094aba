import {
  applyMergePatch,
  copyOf,
  findJsonSyntaxError,
  isFields,
  isStatus,
  applyStrategicMergePatch,
  type Json,
  type JsonFields,
  type KubeObject,
} from '../../../cluster/api/index.ts';
import { applyOperations, readOperations } from '../../../cluster/api/json-patch.ts';
import { Failure } from '../cli/failure.ts';
import { make, type Flag } from '../cli/flags.ts';
import type { Session } from '../client/session.ts';

export const patchTypes = ['json', 'merge', 'strategic'] as const;
export type PatchType = (typeof patchTypes)[number];

export const overrideFlags: readonly Flag[] = [
  make.text('overrides'),
  make.text('override-type', 'merge'),
];

/** Applies the `--overrides` patch. Source: kubectl pkg/cmd/util/override_options.go */
export function withOverrides(session: Session, object: KubeObject): KubeObject | Failure {
  const [text, word] = [session.text('overrides'), session.text('override-type') || 'merge'];
  if (text === '') return object;
  const type = patchTypes.find((one) => one === word);
  if (type === undefined) return new Failure(`invalid override type: ${word}`);
  if (type === 'merge' && findJsonSyntaxError(text)) return new Failure('Invalid JSON Patch');
  const patched = patchLocally(object, type, text);
  if (patched instanceof Failure) return patched;
  // The patch may have removed required fields, so restore them.
  const { apiVersion, kind } = object;
  return { ...patched, apiVersion, kind, metadata: patched?.metadata ?? {} };
}

/** Applies a patch on the client. Source: kubectl pkg/cmd/patch/patch.go `getPatchedJSON` */
export function patchLocally(
  object: KubeObject,
  type: PatchType,
  text: string,
): KubeObject | Failure {
  const fault = findJsonSyntaxError(text);
  if (fault) return new Failure(fault.text);
  const body = JSON.parse(text) as Json;
  const before = object as unknown as JsonFields;
  let patched: Json | Error | undefined;
  if (type === 'json') {
    const operations = readOperations(body);
    if (isStatus(operations)) return new Failure(operations.message ?? '');
    patched = applyOperations(copyOf(before), operations);
    if (patched instanceof Error) return new Failure(patched.message);
    if (patched === undefined) return new Failure('the patch does not apply to the object');
  } else if (!isFields(body)) return new Failure('Invalid JSON Patch');
  else if (type === 'merge') patched = applyMergePatch(before, body);
  else {
    const merged = applyStrategicMergePatch(object.kind, before, body);
    if (merged instanceof Error) return new Failure(merged.message);
    patched = merged;
  }
  return patched as unknown as KubeObject;
}
