import { shapeOf } from '../../../../cluster/api/index.ts';

/** Unwraps lists and maps to find the underlying struct type. Undefined for scalars. */
export function underlyingStruct(type: string): string | undefined {
  const shape = shapeOf(type);
  if (shape.is === 'struct') return type;
  return shape.is === 'list' || shape.is === 'map' ? underlyingStruct(shape.of) : undefined;
}

/** The struct's fields and their types, in alphabetical order. */
export function fieldsOf(struct: string): readonly (readonly [name: string, type: string])[] {
  const shape = shapeOf(struct);
  if (shape.is !== 'struct') return [];
  return [...shape.fields].sort(([a], [b]) => (a < b ? -1 : 1));
}
