import * as fc from 'fast-check';

const deep = (levels: number): unknown => JSON.parse('['.repeat(levels) + ']'.repeat(levels));

/** Values of unexpected types and sizes, to substitute for valid ones. */
export const unexpectedValue = fc.oneof(
  fc.constantFrom<unknown>(null, '', 'text', 0, -1, 1.5, 1e21, true, [], {}, [null], { a: null }),
  fc.constantFrom('x'.repeat(300_000), '__proto__', 'constructor', '\0', '\ud800', '🎈'),
  fc.integer({ min: 1, max: 2_000 }).map(deep),
  fc.jsonValue(),
);

const field = fc.constantFrom(
  ...['spec', 'status', 'data', '__proto__', 'constructor', 'toString', 'x'],
);

/** Returns the path of every nested field: `[['metadata'], ['metadata', 'name'], …]`. */
export function fieldPathsOf(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    [...path, key],
    ...fieldPathsOf(inner, [...path, key]),
  ]);
}

function withChange(object: object, path: readonly string[], value: unknown): object {
  const copy = structuredClone(object) as Record<string, unknown>;
  const last = path.at(-1)!;
  const holder = path.slice(0, -1).reduce((at, key) => at[key] as typeof copy, copy);
  Object.defineProperty(holder, last, { value, enumerable: true, configurable: true });
  return copy;
}

/** Generates an object's JSON with one field changed or added, sometimes truncated. */
export function corruptedJson(object: object): fc.Arbitrary<string> {
  return fc
    .tuple(fc.constantFrom(...fieldPathsOf(object)), fc.option(field), unexpectedValue)
    .map(([place, added, value]) => {
      return JSON.stringify(withChange(object, added === null ? place : [added], value));
    })
    .chain((text) => fc.oneof({ weight: 6, arbitrary: fc.constant(text) }, cut(text)));
}

function cut(text: string): fc.Arbitrary<string> {
  return fc.nat(text.length).map((length) => text.slice(0, length));
}

/** Generates JSON patches for an object, both valid and invalid. */
export function operations(object: object): fc.Arbitrary<string> {
  const path = fc.oneof(
    fc.constantFrom(...fieldPathsOf(object)).map((place) => `/${place.join('/')}`),
    fc.constantFrom('', '/', '/-', '/spec/containers/-', '/spec/containers/9', 'x', '/~2'),
  );
  const op = fc.constantFrom('add', 'remove', 'replace', 'move', 'copy', 'test', 'x');
  const one = fc.record({ op, path, from: path, value: unexpectedValue }, { requiredKeys: ['op'] });
  return fc.array(one, { maxLength: 4 }).map((all) => JSON.stringify(all));
}

/** Random sequences of selector tokens. */
export const selector = fc
  .array(
    fc.constantFrom(
      ...['a', 'b', 'in', 'notin', '=', '==', '!=', '!', '(', ')', ',', ' ', '>', '1', '\0', '🎈'],
      ...['metadata.name', 'metadata.namespace', 'status.phase', 'x'.repeat(300), '%', '&'],
    ),
    { maxLength: 8 },
  )
  .map((words) => words.join(''));
