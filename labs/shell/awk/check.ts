import { isBuiltin } from './calls.ts';
import { AwkError } from './token.ts';
import type { AwkProgram } from './tree.ts';

/** Minimum argument count for each function. */
const arities = new Map(
  Object.entries({ split: 2, sub: 2, gsub: 2, match: 2, system: 1, close: 1 }),
);

/** @throws AwkError if the program calls an undefined function or passes too few arguments. */
export function checkCalls({ functions, rules }: AwkProgram): void {
  const bodies = [...functions.values()].map(({ body }) => body);
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null) return;
    const { kind, name, given } = part as { kind?: unknown; name?: string; given?: unknown[] };
    if (kind === 'call' && typeof name === 'string' && !functions.has(name) && !isBuiltin(name)) {
      throw new AwkError(`line 2: function ${name} never defined`);
    }
    if (kind === 'call' && given!.length < (arities.get(name!) ?? 0)) {
      throw new AwkError(`line 1: not enough arguments in call to ${name}`);
    }
    for (const inner of Object.values(part)) visit(inner);
  };
  visit([bodies, rules]);
}
