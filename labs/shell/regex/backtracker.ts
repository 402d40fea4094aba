import { limitSavedStates, type StepBudget } from './limits.ts';
import type { Lookaround, Reference, RegexProgram } from './program.ts';

/** Marks a failed match, or a capture slot that hasn't been set. */
const NONE = -1;

/**
 * The table of visited states is only allocated after this many steps. Most searches end sooner.
 */
const MEMOIZE_AFTER_STEPS = 1_000;
const VISITED_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Searches one text with JavaScript's semantics, and counts every step against a budget.
 *
 * Unless the pattern has back-references, a branch that failed at some position will fail there
 * again. Skipping it keeps patterns such as `grep -wE '(a+)+b'` well within the budget.
 */
export class Backtracker {
  readonly #program: RegexProgram;
  readonly #text: string;
  readonly #isUnicode: boolean;
  readonly #budget: StepBudget;
  readonly #slots: number[];
  /**
   * The backtracking stack, as a flat list of pairs. A pair is either an instruction and the
   * position to retry it at, or `~slot` and the value to restore to that slot.
   */
  readonly #stack: number[] = [];
  readonly #visitedBytes: number;
  readonly #memoizeAt: number;
  #visited: Uint8Array | undefined;

  constructor(program: RegexProgram, text: string, isUnicode: boolean, budget: StepBudget) {
    this.#program = program;
    this.#text = text;
    this.#isUnicode = isUnicode;
    this.#budget = budget;
    budget.spend(program.slotCount);
    this.#slots = Array<number>(program.slotCount).fill(NONE);
    this.#visitedBytes = Math.ceil((program.splitCount * (text.length + 1)) / 8);
    this.#memoizeAt =
      program.hasReferences || this.#visitedBytes > VISITED_BYTES_MAX
        ? Infinity
        : budget.spent + MEMOIZE_AFTER_STEPS + this.#visitedBytes / 64;
  }

  /** Returns the start and end of each group in the first match. Call it once. */
  find(from: number): number[] | undefined {
    const text = this.#text;
    for (let start = from; start <= text.length; start += widthAt(text, start, this.#isUnicode)) {
      const end = this.#run(this.#program.start, start);
      if (end !== NONE) return [start, end, ...this.#slots.slice(2)];
    }
    return undefined;
  }

  /** Runs the pattern, or the body of a look-around, and returns where the match ends. */
  #run(start: number, from: number, look?: Lookaround): number {
    const stack = this.#stack;
    const base = stack.length;
    const isBackward = look?.isBehind ?? false;
    let next = start;
    let at = from;
    for (;;) {
      this.#budget.spend(1);
      const step = this.#program.instructions[next]!;
      if (step.op === 'match') return at;
      next = step.op === 'split' ? step.first : step.next;
      switch (step.op) {
        case 'character':
          at = isBackward ? this.#testBefore(step.test, at) : this.#test(step.test, at);
          break;
        case 'anchor':
          at = this.#test(step.test, at);
          break;
        case 'split':
          limitSavedStates(stack.length / 2);
          // Don't skip revisited states inside a look-around, where the earlier visit may have
          // matched.
          if (!look && this.#revisits(step.id, at)) at = NONE;
          else stack.push(step.second, at);
          break;
        case 'save':
        case 'clear':
          stack.push(~step.slot, this.#slots[step.slot]!);
          this.#slots[step.slot] = step.op === 'save' ? at : NONE;
          break;
        case 'advanced':
          if (this.#slots[step.slot] === at) at = NONE;
          break;
        case 'reference':
          at = this.#reference(step, at, isBackward);
          break;
        case 'look':
          if (this.#matchLookaround(step, at) === step.isNegated) at = NONE;
      }
      while (at === NONE) {
        if (stack.length === base) return NONE;
        const value = stack.pop()!;
        next = stack.pop()!;
        if (next < 0) this.#slots[~next] = value;
        else at = value;
      }
    }
  }

  #test(atom: RegExp, at: number): number {
    atom.lastIndex = at;
    return atom.test(this.#text) ? atom.lastIndex : NONE;
  }

  #testBefore(atom: RegExp, at: number): number {
    const start = at - widthAt(this.#text, at - 2, this.#isUnicode);
    return start >= 0 && this.#test(atom, start) === at ? start : NONE;
  }

  #matchLookaround(look: Lookaround, at: number): boolean {
    const stack = this.#stack;
    const base = stack.length;
    if (this.#run(look.body, at, look) === NONE) return false;
    // A look-around is never retried, but its captures are undone if the rest fails.
    const entries = stack.splice(base);
    this.#budget.spend(entries.length / 2);
    for (let index = 0; index < entries.length; index += 2) {
      if (entries[index]! < 0) stack.push(entries[index]!, entries[index + 1]!);
    }
    return true;
  }

  #reference({ groups, ignoresCase }: Reference, at: number, isBackward: boolean): number {
    const slots = this.#slots;
    this.#budget.spend(groups.length);
    const group = groups.find((one) => slots[one * 2] !== NONE && slots[one * 2 + 1] !== NONE);
    if (group === undefined) return at;
    const from = slots[group * 2]!;
    const length = slots[group * 2 + 1]! - from;
    const start = isBackward ? at - length : at;
    if (start < 0 || start + length > this.#text.length) return NONE;
    for (let offset = 0; offset < length; offset++) {
      this.#budget.spend(1);
      const wanted = this.#text[from + offset]!;
      const found = this.#text[start + offset]!;
      if (wanted === found) continue;
      if (!ignoresCase || wanted.toUpperCase() !== found.toUpperCase()) return NONE;
    }
    return isBackward ? start : start + length;
  }

  #revisits(split: number, at: number): boolean {
    if (this.#budget.spent < this.#memoizeAt) return false;
    this.#visited ??= new Uint8Array(this.#visitedBytes);
    const state = at * this.#program.splitCount + split;
    const byte = this.#visited[state >> 3]!;
    const bit = 1 << (state & 7);
    this.#visited[state >> 3] = byte | bit;
    return (byte & bit) !== 0;
  }
}

/** The length of the character at a position, in UTF-16 code units. */
export function widthAt(text: string, at: number, isUnicode: boolean): number {
  return isUnicode && (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
}
