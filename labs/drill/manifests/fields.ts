/* Checks an object against the allow list in field-table.ts. */
import { isFields, shapeOf } from '../../cluster/api/index.ts';
import { printable } from './documents.ts';
import { fieldTable } from './field-table.ts';
import type { Entry } from './inventory.ts';

const ALLOWED = new Map(
  Object.entries(fieldTable).map(([type, { harmless = '', read }]) => [
    type,
    new Set(`${read} ${harmless}`.split(/\s+/)),
  ]),
);
/** Paths in a pod's spec where a misspelled or newer field is likely to be about placement. */
const PLACEMENT = new RegExp(
  String.raw`^(?:(?:volumes|containers|initContainers)\[\d+\]\.)?(?:resources\.)?[^.]+$|` +
    String.raw`^(?:affinity\.|topologySpread|tolerations\[)`,
);
/** The same for the rest of a workload or a claim. */
const OWN_SPEC = /^spec\.(?:volumeClaimTemplates\[\d+\]\.spec\.)?[^.]+$/;
/** Charts share one template between kinds, and the API server ignores another kind's fields. */
const OTHER_KINDS = /^spec\.(?:replicas|serviceName|strategy|updateStrategy)$/;

/** Returns the reason why one of the object's fields leaves a workload unjudged, if any. */
export function explainFields({ object, unknown }: Entry): string | undefined {
  const { kind, metadata, spec } = object;
  const prefix = kind === 'Pod' ? 'spec.' : 'spec.template.spec.';
  const stray = unknown.find(
    (path) =>
      (OWN_SPEC.test(path) && !OTHER_KINDS.test(path)) ||
      (path.startsWith(prefix) && PLACEMENT.test(path.slice(prefix.length))),
  );
  if (stray !== undefined) {
    return (
      `The drill doesn’t know the field \`${printable(stray)}\`, which may affect placement. ` +
      'Check its spelling and indentation.'
    );
  }
  const [path] = listUnsimulated(`${kind}Spec`, spec, 'spec');
  if (path === undefined) return undefined;
  const subject =
    kind === 'PersistentVolumeClaim' ? `Its claim \`${printable(metadata.name ?? '')}\`` : 'It';
  return (
    `${subject} sets \`${path}\`, which can limit where or when its pods run, and isn’t ` +
    'simulated. Leave it out to test the rest.'
  );
}

function listUnsimulated(type: string, value: unknown, path: string): string[] {
  const shape = shapeOf(type);
  if (shape.is === 'list' && Array.isArray(value)) {
    return value.flatMap((item, at) => listUnsimulated(shape.of, item, `${path}[${at}]`));
  }
  if (shape.is !== 'struct' || !isFields(value)) return [];
  return [...shape.fields].flatMap(([key, fieldType]) => {
    const field = value[key];
    // Charts often print `paused: false` or `schedulingGates: []`.
    if (!field || (typeof field === 'object' && Object.keys(field).length === 0)) return [];
    if (ALLOWED.get(type)?.has(key) === false) return `${path}.${key}`;
    return listUnsimulated(fieldType, field, `${path}.${key}`);
  });
}
