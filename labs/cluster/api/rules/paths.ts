// Helpers for writing rules by field path. They serve the kinds that no component reads, which have
// no TypeScript interface. Objects are decoded first, so any field present has the right type.
import { required, type FieldError } from '../field-error.ts';
import type { Cell, Column, KindRules } from '../kind.ts';
import { ageColumn, nameColumn } from '../kinds/column-table.ts';
import { checkEnum } from '../kinds/field-checks.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import { copyOf, type KubeObject } from '../object.ts';

type Fields = Record<string, unknown>;

/** The value at a path such as `spec.rules[0].host`. */
export function read<T = string>(object: object, path: string): T | undefined {
  const steps = path.split(/[.[\]]+/).filter(Boolean);
  return steps.reduce<unknown>((value, step) => (value as Fields | undefined)?.[step], object) as T;
}

export function countAt(object: object, path: string): number {
  return read<unknown[]>(object, path)?.length ?? 0;
}

/**
 * Expands a pattern such as `spec.rules[].host` into one path per list item. A step that ends in
 * `?` is optional: if the object lacks it, no paths are returned for it.
 */
export function expandPath(object: object, pattern: string): string[] {
  const match = /^(.*?)(\[\]|\?)(.*)$/.exec(pattern);
  if (!match) return [pattern];
  const [, head = '', mark, tail = ''] = match;
  if (mark === '?') return read(object, head) === undefined ? [] : expandPath(object, head + tail);
  return (read<unknown[]>(object, head) ?? []).flatMap((_, at) =>
    expandPath(object, `${head}[${at}]${tail}`),
  );
}

export interface PathRules {
  /** The columns between the name and the age. */
  readonly columns?: readonly Column[];
  /** Default values by path, applied in order wherever the parent exists and the field doesn't. */
  readonly defaults?: Readonly<Record<string, unknown>>;
  readonly required?: readonly string[];
  /** Enum fields and their allowed values. */
  readonly words?: Readonly<Record<string, readonly string[]>>;
  readonly validate?: (object: KubeObject, old?: KubeObject) => FieldError[];
}

export function defineRules(rules: PathRules, overrides: Partial<KindRules> = {}): KindRules {
  const { columns = [], defaults = {}, required: needed = [], words = {}, validate } = rules;
  return {
    columns: [nameColumn, ...columns, ageColumn],
    checkName: isDnsSubdomain,
    hasGeneration: true,
    setDefaults: (draft) => {
      for (const [pattern, value] of Object.entries(defaults)) {
        for (const path of expandPath(draft, pattern)) setDefault(draft, path, value);
      }
    },
    validate: (object, old) => [
      ...needed
        .flatMap((pattern) => expandPath(object, pattern))
        .filter(
          (path) =>
            (read<unknown>(object, path) ?? '') === '' || read<[]>(object, path)?.length === 0,
        )
        .map((path) => required(path)),
      ...Object.entries(words).flatMap(([pattern, known]) =>
        expandPath(object, pattern).flatMap((path) => checkEnum(read(object, path), known, path)),
      ),
      ...(validate?.(object, old) ?? []),
    ],
    ...overrides,
  };
}

function setDefault(draft: object, path: string, value: unknown): void {
  const at = path.lastIndexOf('.');
  const parent = read<Fields>(draft, path.slice(0, Math.max(at, 0)));
  if (parent) parent[path.slice(at + 1)] ??= copyOf(value);
}

export function column(
  name: string,
  cell: (object: KubeObject) => Cell,
  type: Column['type'] = 'string',
): Column {
  return { name, type, description: '', cell };
}

export function fieldColumn(name: string, path: string, absent = '<none>'): Column {
  return column(name, (object) => String(read(object, path) ?? absent));
}

export function countColumn(name: string, path: string): Column {
  return column(name, (object) => countAt(object, path), 'integer');
}

export function flagColumn(name: string, path: string): Column {
  return column(name, (object) => read<boolean>(object, path) ?? false, 'boolean');
}
