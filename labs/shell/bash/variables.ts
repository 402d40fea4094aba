import { ENTRY_BYTES } from '../memory.ts';
import { charge, COST, limitLength, type Environment } from '../../cluster/kernel/index.ts';

/** A shell variable. `value` is undefined if it only has attributes, as after `export X`. */
export interface Variable {
  value: string | undefined;
  isExported: boolean;
  isReadonly: boolean;
  /** An array's elements, by index or key. Its scalar value is element `0`. */
  elements?: Map<string, string>;
  isAssociative?: boolean;
}

/**
 * The variables of one shell process. `local` uses dynamic scoping, as in bash: leaving a scope
 * restores the variables it shadowed.
 */
export class Variables {
  readonly #variables = new Map<string, Variable>();
  /** One map per active function call, holding the variables that its locals shadow. */
  readonly #shadowed: Map<string, Variable | undefined>[] = [];
  readonly #argumentBytes: number[] = [];

  copy(): Variables {
    const copy = new Variables();
    for (const [name, variable] of this.#variables) {
      charge((1 + (variable.elements?.size ?? 0)) / 4);
      const elements = variable.elements && { elements: new Map(variable.elements) };
      copy.#variables.set(name, { ...variable, ...elements });
    }
    for (const scope of this.#shadowed) copy.#shadowed.push(new Map(scope));
    return copy;
  }

  /** An estimate of the memory in use, including shadowed variables and function arguments. */
  get bytes(): number {
    let bytes = this.#argumentBytes.reduce((sum, size) => sum + size, 0);
    for (const scope of [this.#variables, ...this.#shadowed]) {
      for (const [name, variable] of scope) {
        bytes += ENTRY_BYTES + name.length + (variable?.value?.length ?? 0);
        for (const [key, value] of variable?.elements ?? []) {
          bytes += ENTRY_BYTES + key.length + value.length;
        }
      }
    }
    return bytes;
  }

  get(name: string): string | undefined {
    const variable = this.#variables.get(name);
    return variable?.elements ? variable.elements.get('0') : variable?.value;
  }

  find(name: string): Variable | undefined {
    return this.#variables.get(name);
  }

  /** @returns false if the variable is read-only. */
  set(name: string, value: string): boolean {
    limitLength(value.length);
    const variable = this.#variables.get(name);
    if (variable?.isReadonly) return false;
    if (variable?.elements) variable.elements.set('0', value);
    else if (variable) variable.value = value;
    else this.#variables.set(name, { value, isExported: false, isReadonly: false });
    return true;
  }

  /** Returns an array's elements, or undefined if it's unset. A scalar counts as one element. */
  elements(name: string): ReadonlyMap<string, string> | undefined {
    const variable = this.#variables.get(name);
    if (variable?.elements) return variable.elements;
    return variable?.value === undefined ? undefined : new Map([['0', variable.value]]);
  }

  /** The keys of an array, in bash's order. */
  keys(name: string): string[] {
    const keys = [...(this.elements(name)?.keys() ?? [])];
    charge(keys.length * COST.scan);
    if (!this.#variables.get(name)?.isAssociative)
      return keys.sort((a, b) => Number(a) - Number(b));
    return keys.sort((a, b) => bucketOf(a) - bucketOf(b));
  }

  /**
   * Converts a variable to an array and returns its elements. Returns undefined if it's read-only.
   */
  makeArray(name: string, isAssociative = false): Map<string, string> | undefined {
    const fresh: Variable = { value: undefined, isExported: false, isReadonly: false };
    const variable = this.#variables.get(name) ?? fresh;
    if (variable.isReadonly) return undefined;
    variable.elements ??= new Map(this.elements(name));
    variable.isAssociative ??= isAssociative;
    this.#variables.set(name, variable);
    return variable.elements;
  }

  /** Sets a variable's attributes, creating it without a value if necessary. */
  mark(name: string, marks: Partial<Pick<Variable, 'isExported' | 'isReadonly'>>): void {
    const variable = this.#variables.get(name);
    if (variable) Object.assign(variable, marks);
    else {
      const fresh = { value: undefined, isExported: false, isReadonly: false, ...marks };
      this.#variables.set(name, fresh);
    }
  }

  /** @returns false if the variable is read-only. */
  unset(name: string): boolean {
    if (this.#variables.get(name)?.isReadonly) return false;
    this.#variables.delete(name);
    return true;
  }

  /** Restores a variable saved with `find`. Passing undefined unsets it. */
  restore(name: string, variable: Variable | undefined): void {
    if (variable) this.#variables.set(name, variable);
    else this.#variables.delete(name);
  }

  get isInScope(): boolean {
    return this.#shadowed.length > 0;
  }

  enterScope(args: readonly string[]): void {
    this.#argumentBytes.push(args.reduce((sum, arg) => sum + ENTRY_BYTES + arg.length, 0));
    this.#shadowed.push(new Map());
  }

  leaveScope(): void {
    this.#argumentBytes.pop();
    for (const [name, variable] of this.#shadowed.pop() ?? []) this.restore(name, variable);
  }

  makeLocal(name: string): void {
    const scope = this.#shadowed.at(-1);
    if (scope === undefined || scope.has(name)) return;
    const outer = this.#variables.get(name);
    scope.set(name, outer);
    const isExported = outer?.isExported ?? false;
    this.#variables.set(name, { value: undefined, isExported, isReadonly: false });
  }

  names(): string[] {
    return [...this.#variables.keys()].sort();
  }

  /** The environment for a new child process. */
  exported(): Environment {
    const env: Environment = {};
    charge(this.#variables.size * COST.scan);
    for (const [name, { elements, value, isExported }] of this.#variables) {
      if (isExported && !elements && value !== undefined) env[name] = value;
    }
    return env;
  }
}

/** The key's hash bucket, as in `hash_string` in bash's hashlib.c, with 1,024 buckets. */
function bucketOf(key: string): number {
  let hash = 2_166_136_261;
  for (let at = 0; at < key.length; at++) {
    hash = Math.imul(hash, 16_777_619) ^ key.charCodeAt(at);
  }
  return hash & 1_023;
}

export function isName(text: string): boolean {
  return /^[A-Za-z_]\w*$/.test(text);
}
