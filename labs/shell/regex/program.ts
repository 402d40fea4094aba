import { charge } from '../../cluster/kernel/index.ts';
import { limitPatternSize } from './limits.ts';
import {
  canMatchEmpty,
  type Atom,
  type RegexNode,
  type Repeat,
  type RegexSyntax,
} from './syntax.ts';

/** Tries `first`, and `second` if that fails. */
interface Split {
  readonly op: 'split';
  readonly id: number;
  first: number;
  second: number;
}

export interface Reference {
  readonly op: 'reference';
  /** Several groups can share a name if they are in different alternatives. */
  readonly groups: readonly number[];
  readonly ignoresCase: boolean;
  readonly next: number;
}

export interface Lookaround {
  readonly op: 'look';
  readonly body: number;
  readonly isBehind: boolean;
  readonly isNegated: boolean;
  readonly next: number;
}

export type Instruction =
  | Split
  | Reference
  | Lookaround
  | { readonly op: 'character' | 'anchor'; readonly test: RegExp; readonly next: number }
  /** `advanced` fails unless the match has moved on from the position saved in `slot`. */
  | { readonly op: 'save' | 'clear' | 'advanced'; readonly slot: number; readonly next: number }
  | { readonly op: 'match' };

const MATCH = 0;

/** A pattern compiled for the backtracker. Group n starts at slot 2n and ends at slot 2n + 1. */
export class RegexProgram {
  readonly instructions: Instruction[] = [{ op: 'match' }];
  readonly start: number;
  readonly names: RegexSyntax['names'];
  /** The number of syntax nodes after expanding counted repeats such as `a{3}`. */
  size = 0;
  slotCount: number;
  splitCount = 0;
  hasReferences = false;
  readonly #atoms = new Map<string, RegExp>();

  constructor({ names, root }: RegexSyntax) {
    this.names = names;
    this.slotCount = names.length * 2;
    this.start = this.#compile(root, MATCH, false);
  }

  /** Emits a node that continues at `next`, and returns its entry point. */
  #compile(node: RegexNode, next: number, isBackward: boolean): number {
    this.#grow(1);
    switch (node.kind) {
      case 'character':
      case 'anchor':
        return this.#emit({ op: node.kind, test: this.#atom(node), next });
      case 'sequence': {
        const parts = isBackward ? node.parts : node.parts.toReversed();
        return parts.reduce((rest, part) => this.#compile(part, rest, isBackward), next);
      }
      case 'choice':
        return node.parts
          .map((part) => this.#compile(part, next, isBackward))
          .reduceRight((second, first) => this.#emit(this.#split(first, second)));
      case 'group': {
        const slot = node.index * 2;
        const exit = this.#emit({ op: 'save', slot: isBackward ? slot : slot + 1, next });
        const body = this.#compile(node.body, exit, isBackward);
        return this.#emit({ op: 'save', slot: isBackward ? slot + 1 : slot, next: body });
      }
      case 'look': {
        const { isBehind, isNegated } = node;
        const body = this.#compile(node.body, MATCH, isBehind);
        return this.#emit({ op: 'look', body, isBehind, isNegated, next });
      }
      case 'reference': {
        const { group, ignoresCase } = node;
        this.#grow(this.names.length);
        const groups = this.names.flatMap((name, at) => (name === group || at === group ? at : []));
        this.hasReferences = true;
        return this.#emit({ op: 'reference', groups, ignoresCase, next });
      }
      case 'repeat':
        return this.#repeat(node, next, isBackward);
    }
  }

  #repeat(node: Repeat, next: number, isBackward: boolean): number {
    const iteration = (rest: number): number => {
      this.#grow(node.groups.length);
      return node.groups
        .flatMap((group) => [group * 2, group * 2 + 1])
        .reduce(
          (body, slot) => this.#emit({ op: 'clear', slot, next: body }),
          this.#compile(node.body, rest, isBackward),
        );
    };
    // An optional iteration must consume something, or `(a*)*` would never end.
    const optionalIteration = (rest: number): number => {
      if (!canMatchEmpty(node.body)) return iteration(rest);
      const slot = this.slotCount++;
      const body = iteration(this.#emit({ op: 'advanced', slot, next: rest }));
      return this.#emit({ op: 'save', slot, next: body });
    };
    const isLoop = node.max === Infinity;
    let entry = next;
    for (let left = isLoop ? 1 : node.max - node.min; left > 0; left--) {
      const split = this.#split(next, next);
      const at = this.#emit(split);
      split[node.isLazy ? 'second' : 'first'] = optionalIteration(isLoop ? at : entry);
      entry = at;
    }
    for (let left = node.min; left > 0; left--) entry = iteration(entry);
    return entry;
  }

  /** An atom can't backtrack, so the built-in engine can safely decide what it matches. */
  #atom({ flags, source }: Atom): RegExp {
    const key = `${flags}/${source}`;
    const test = this.#atoms.get(key) ?? new RegExp(source, `${flags}y`);
    this.#atoms.set(key, test);
    return test;
  }

  #split(first: number, second: number): Split {
    return { op: 'split', id: this.splitCount++, first, second };
  }

  #emit(instruction: Instruction): number {
    return this.instructions.push(instruction) - 1;
  }

  #grow(nodes: number): void {
    this.size += nodes;
    charge(nodes);
    limitPatternSize(this.size);
  }
}
