/* Keeps the reduced manifests across a reload. The reader's files themselves are never stored. */
import type { Workloads } from '../../../labs/designer/workloads.ts';
import { readStoredJson, writeText } from '../../storage/stored.ts';

/** The number is the format's version. */
const KEY = 'quorate:designer-workloads:1';

/** Returns undefined if nothing is stored, or if it's damaged. */
export function readWorkloads(): Workloads | undefined {
  const stored = readStoredJson(KEY);
  return isWorkloads(stored) ? stored : undefined;
}

/** If the browser refuses, this removes the outdated copy and returns false. */
export function storeWorkloads(workloads: Workloads | undefined): boolean {
  if (writeText(KEY, workloads && JSON.stringify(workloads))) return true;
  writeText(KEY, undefined);
  return false;
}

function isWorkloads(value: unknown): value is Workloads {
  const fields = Object(value) as Record<keyof Workloads, unknown>;
  return (
    isListOf(fields.objects, isText) &&
    isListOf(fields.warnings, isText) &&
    isListOf(fields.names, (one) => hasTexts(one, ['kind', 'namespace', 'name'])) &&
    isListOf(fields.unjudged, (one) => hasTexts(one, ['what', 'why'])) &&
    isListOf(fields.running ?? [], isRunning) &&
    isListOf(fields.absent ?? [], (one) => hasTexts(one, ['what']) && 'requests' in Object(one)) &&
    typeof fields.needsStorage === 'boolean' &&
    typeof fields.mayUseControlPlane === 'boolean'
  );
}

function isRunning(value: unknown): boolean {
  const { pods = [], workload } = Object(value) as Record<string, unknown>;
  const isNamed = hasTexts(workload, ['kind', 'namespace', 'name']);
  return isNamed && isListOf(pods, (pod) => hasTexts(pod, ['node']));
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}

function hasTexts(value: unknown, keys: readonly string[]): boolean {
  return keys.every((key) => isText((Object(value) as Record<string, unknown>)[key]));
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}
