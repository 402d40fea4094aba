import { invalidValue, unsupported, type FieldError } from '../field-error.ts';

/** Checks each item of an optional list, giving `check` the item's own path. */
export function checkEach<T>(
  items: readonly T[] | undefined,
  at: string,
  check: (item: T, at: string, index: number) => FieldError[],
): FieldError[] {
  return (items ?? []).flatMap((item, index) => check(item, `${at}[${index}]`, index));
}

export function checkName(
  rule: (text: string) => string[],
  name: string | undefined,
  at: string,
): FieldError[] {
  return rule(name ?? '').map((why) => invalidValue(at, name ?? '', why));
}

export function checkOptionalEnum(
  word: string | undefined,
  known: readonly string[],
  at: string,
): FieldError[] {
  return word === undefined || known.includes(word) ? [] : [unsupported(at, word, known)];
}

export function checkPositive(value: number | undefined, at: string): FieldError[] {
  if (value === undefined || value > 0) return [];
  return [invalidValue(at, value, 'must be greater than zero')];
}

/** Source: `validatePathNoBacksteps` */
export function checkNoBacksteps(path: string, at: string): FieldError[] {
  return path.split('/').includes('..') ? [invalidValue(at, path, "must not contain '..'")] : [];
}

/** Source: `validateLocalDescendingPath` */
export function checkRelativePath(path: string, at: string): FieldError[] {
  const errors = path.startsWith('/') ? [invalidValue(at, path, 'must be a relative path')] : [];
  return [...errors, ...checkNoBacksteps(path, at)];
}
