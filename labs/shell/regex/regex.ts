import { charge, COST, limitLength } from '../../cluster/kernel/index.ts';
import { Backtracker, widthAt } from './backtracker.ts';
import { STEP_WORK, StepBudget } from './limits.ts';
import { RegexProgram } from './program.ts';
import { compileLinear, type LinearSearch } from './re2.ts';
import { parseRegex } from './syntax.ts';

export interface Match {
  readonly index: number;
  readonly text: string;
  /** By group number. Group 0 is the whole match. */
  readonly groups: readonly (string | undefined)[];
}

/** Maximum pattern size for RE2, in characters and in syntax nodes. Larger ones compile slowly. */
const LINEAR_SIZE_MAX = 1_000;

/*
 * RE2 can't be stopped midway, and each search may read to the end of the text. So very long texts
 * and long series of matches go to the backtracker, whose steps are counted.
 */
/** The largest search that RE2 may run, measured as syntax nodes times characters of text. */
const LINEAR_STEPS_MAX = 10_000_000;
const LINEAR_SEARCHES_MAX = 4;

/** A compiled pattern. It keeps no state between searches. */
export class Regex {
  readonly source: string;
  readonly #isUnicode: boolean;
  readonly #isLiteral: boolean;
  readonly #program: RegexProgram;
  readonly #linear: LinearSearch | undefined;

  /**
   * @param flags Any of `imsu`.
   * @throws SyntaxError if the pattern is invalid, or LimitError if it's too large.
   */
  constructor(source: string, flags: string) {
    const syntax = parseRegex(source, flags);
    this.source = source;
    this.#isUnicode = flags.includes('u');
    this.#program = new RegexProgram(syntax);
    const isSmall = Math.max(source.length, this.#program.size) <= LINEAR_SIZE_MAX;
    this.#isLiteral = !flags.includes('i') && !/[\\^$.*+?()[{|]/.test(source);
    this.#linear = isSmall && !this.#isLiteral ? compileLinear(syntax) : undefined;
  }

  /** The number of syntax nodes. */
  get size(): number {
    return this.#program.size;
  }

  test(text: string): boolean {
    return this.#search(text, 0, new StepBudget(text.length)) !== undefined;
  }

  find(text: string): Match | undefined {
    return this.#find(text, 0, new StepBudget(text.length));
  }

  #find(text: string, from: number, budget: StepBudget): Match | undefined {
    const spans = this.#search(text, from, budget);
    if (spans === undefined) return undefined;
    charge(spans.length * COST.scan);
    const groups = this.#program.names.map((_, group) =>
      spans[group * 2]! < 0 ? undefined : text.slice(spans[group * 2], spans[group * 2 + 1]),
    );
    return { index: spans[0]!, text: groups[0]!, groups };
  }

  /**
   * Yields every match. All the searches share one step budget, because together they can take
   * quadratic time even though each is linear.
   */
  *findAll(text: string): Generator<Match, void> {
    const budget = new StepBudget(text.length);
    for (let from = 0; from <= text.length;) {
      const match = this.#find(text, from, budget);
      if (match === undefined) return;
      yield match;
      from = match.index + (match.text.length || widthAt(text, match.index, this.#isUnicode));
    }
  }

  /** Replaces the first `count` matches. */
  replace(text: string, replacer: (match: Match) => string, count = Infinity): string {
    let result = '';
    let end = 0;
    let replaced = 0;
    for (const match of this.findAll(text)) {
      result += text.slice(end, match.index) + replacer(match);
      limitLength(result.length);
      end = match.index + match.text.length;
      if (++replaced >= count) break;
    }
    return result + text.slice(end);
  }

  /** The named groups of a match, with null for those that took no part in it. */
  namedGroups({ groups }: Match): Record<string, string | null> {
    const named = new Map<string, string | null>();
    for (const [group, name] of this.#program.names.entries()) {
      if (name !== undefined) named.set(name, groups[group] ?? named.get(name) ?? null);
    }
    return Object.fromEntries(named);
  }

  #search(text: string, from: number, budget: StepBudget): readonly number[] | undefined {
    if (this.#isLiteral) {
      const index = text.indexOf(this.source, from);
      charge(((index < 0 ? text.length : index) - from) * COST.copy);
      return index < 0 ? undefined : [index, index + this.source.length];
    }
    const { size, splitCount } = this.#program;
    const length = text.length - from + 1;
    if (
      this.#linear &&
      size * length <= LINEAR_STEPS_MAX &&
      budget.searches++ < LINEAR_SEARCHES_MAX
    ) {
      // Estimate RE2's cost from the number of states that are active at each character.
      charge(length * (1 + splitCount + size / 8) * STEP_WORK);
      return this.#linear(text, from);
    }
    return new Backtracker(this.#program, text, this.#isUnicode, budget).find(from);
  }
}
