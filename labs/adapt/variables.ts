/* Follows shell variables from one command to the next. */
import { findCalls, withoutComments, type Call } from './calls.ts';

const VARIABLE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;
const PRESET = /^(?:HOME|USER|LOGNAME|PATH|(?:OLD)?PWD|SHELL|HOSTNAME|RANDOM|SECONDS|E?UID|IFS|_)$/;
/** `A=$A$A` doubles a value each time. */
const VALUE_LENGTH_MAX = 1_000;

/** The variables that the shell would expand in a command, apart from those that it sets itself. */
export function findVariables(text: string): string[] {
  const expanded = withoutComments(text.replaceAll(/<<-? *['"\\](\w+)[^]*?^\1$/gm, ''))
    .replaceAll(/\{\{[^{}]*\}\}|\\\$/g, '')
    .replaceAll(/("(?:[^"$]|\$(?!\())*")|'[^']*'/g, '$1');
  const names = [...expanded.matchAll(VARIABLE)].map(([, bare, braced]) => bare ?? braced!);
  return [...new Set(names)].filter((name) => !PRESET.test(name));
}

/** Also finds those in `${NAME%.*}` or `${NAME:-x}`, which may be unset. */
export function findReadVariables(text: string): string[] {
  return findVariables(text.replaceAll(/\$\{[#!]?(\w+)/g, '$${$1}'));
}

export class Variables {
  readonly #values = new Map([['HOME', '/root']]);

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Returns a command's calls with the known values filled in, and notes those that it sets. */
  run(text: string): Call[] {
    const expand = (word: string): string => this.#expand(word);
    return findCalls(text).map((call) => {
      for (const [name, value] of call.assignments) {
        this.#values.set(name, expand(value).slice(0, VALUE_LENGTH_MAX));
      }
      const { args, inputs, outputs, program, remote } = call;
      // A variable may hold a whole command, as in `$KUBECTL get nodes`.
      const [named] = program.startsWith('$') ? findCalls(expand(program)) : [];
      return {
        ...call,
        program: named?.program ?? program,
        args: [...(named?.args ?? []), ...args.map(expand)],
        inputs: inputs.map(expand),
        outputs: outputs.map(expand),
        ...(remote !== undefined && { remote: expand(remote) }),
      };
    });
  }

  #expand(word: string): string {
    return word
      .replaceAll(/\$\{(\w+):-([^{}]*)\}/g, (_, name, other) => this.#values.get(name) ?? other)
      .replaceAll(VARIABLE, (whole, bare?: string, braced?: string) => {
        return this.#values.get(bare ?? braced!) ?? whole;
      });
  }
}
