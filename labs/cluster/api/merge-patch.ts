import { isFields, type Json, type JsonFields } from './json.ts';

/**
 * Applies a JSON merge patch (RFC 7386): null deletes a field, and lists are replaced whole. The
 * inputs aren't mutated, and the result shares unpatched values with `target`.
 */
export function applyMergePatch(target: Json | undefined, patch: Json): Json {
  if (!isFields(patch)) return patch;
  const merged: JsonFields = isFields(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete merged[key];
    else merged[key] = applyMergePatch(merged[key], value);
  }
  return merged;
}
