/*
 * Finds the programs that a command line calls. bash's own parser won't do, because a runbook's
 * line often isn't valid until its placeholders are filled in.
 */
import { PLACEHOLDER } from './placeholders.ts';

export interface Call {
  /** Without a wrapper such as `sudo`. Empty if the call only sets variables. */
  readonly program: string;
  /** Without quotes. A command substitution is left as `$()`. */
  readonly args: readonly string[];
  readonly assignments: readonly (readonly [name: string, value: string])[];
  /** The files of `<` and of `>`. */
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
  /** True in the background or under `timeout`, where it can't hold up the terminal. */
  readonly isBounded: boolean;
  /** True before `||` or after `if`, where the runbook expects that it may fail. */
  readonly isOptional: boolean;
  /** The destination of the `ssh` command that runs it. */
  readonly remote?: string;
}

const NESTING_LEVELS_MAX = 5;
const HERE_DOCUMENT = /(?<!<)<<-? *['"\\]?([\w.-]+)['"]?(.*)\n[^]*?^\s*\1$/gm;
/** Also matches the script of `sh -c`, whose substitutions belong to that shell. */
const SUBSTITUTION = /sh -c '[^']*'|[$<]\((?!\))((?:'[^']*'|\([^()]*\)|[^()'])*)\)|`([^`]*)`/g;
const WORD = String.raw`(?:${PLACEHOLDER}|\$\(\)|'[^']*'|"(?:[^"\\]|\\[^])*"|\\.|[^\s;&|<>()])+`;
const TOKEN = new RegExp(String.raw`#.*|[\d&]?>>?(?:&[\d-])?|${WORD}|<+|&&|\|\||[;&|()\n]`, 'gu');
const KEYWORD = /^(?:if|then|elif|else|fi|while|until|do|done|esac|[!{}]|time)$/;
/** Programs that run another one, with their options that take a value. */
const WRAPPERS = new Map([
  ['sudo', /^(?:-[CDgpu]|--(?:chdir|group|user))$/],
  ['env', /^-u$/],
  ['xargs', /^-[InPLd]$/],
  ['timeout', /^-[sk]$/],
]);
export const SSH_VALUE_OPTION = /^-[bceilmopwDEFIJLPRSW]$/;

export function withoutHereDocuments(text: string): string {
  return text.replaceAll(HERE_DOCUMENT, '$2');
}

export function withoutComments(text: string): string {
  return text.replaceAll(/('[^']*'|"[^"]*")|(?<!\S)#.*/g, '$1');
}

export function findCalls(text: string, depth = 0): Call[] {
  if (depth > NESTING_LEVELS_MAX) return [];
  const calls: Call[] = [];
  const script = withoutComments(withoutHereDocuments(text))
    .replaceAll('\\\n', '')
    .replaceAll(/\$?\(\([^()]*\)\)|(?<==)\([^()]*\)/g, '$()')
    .replaceAll(/\[\[ .*? \]\]|\bcase \S+ in\b[^]*?\besac\b/g, 'true')
    .replaceAll(SUBSTITUTION, (whole, inner?: string, quoted?: string) => {
      if (whole.startsWith('sh')) return whole;
      calls.push(...findCalls(inner ?? quoted!, depth + 1));
      return '$()';
    });
  let pending: string[] = [];
  for (const token of [...(script.match(TOKEN) ?? []), '\n']) {
    if (/^(?:&&|\|\||[;&|()\n])$/.test(token)) {
      if (pending.length > 0) calls.push(...withInnerCalls(parseCall(pending, token), depth));
      pending = [];
    } else pending.push(token);
  }
  return calls;
}

function parseCall(tokens: readonly string[], ending: string): Call {
  const [rest, inputs, outputs]: [string[], string[], string[]] = [[], [], []];
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at]!;
    if (/^[\d&]?>>?$/.test(token)) outputs.push(unquote(tokens[++at] ?? ''));
    else if (token === '<') inputs.push(unquote(tokens[++at] ?? ''));
    else if (token === '<<<') at++;
    else if (!/^\d?>&/.test(token)) rest.push(unquote(token));
  }
  const isBounded = ending === '&' || rest.includes('timeout');
  const isOptional = ending === '||' || rest[0] === 'if';
  const assignments: [string, string][] = [];
  while (rest.length > 0) {
    const first = rest[0]!;
    const [, name, value] = /^([A-Za-z_]\w*)\+?=([^]*)/.exec(first) ?? [];
    const wrapper = WRAPPERS.get(first);
    if (name !== undefined) assignments.push([name, value!]);
    else if (wrapper) {
      const start = findOperand(rest.slice(1), wrapper) + (first === 'timeout' ? 1 : 0);
      if (start + 1 >= rest.length) break;
      rest.splice(1, start);
    } else if (/^(?:export|local|readonly|declare)$/.test(first)) {
      if (!rest[1]?.includes('=')) break;
    } else if (first === 'function') rest.shift();
    else if (!KEYWORD.test(first)) break;
    rest.shift();
  }
  const [path = '', ...args] = rest;
  const program = path.replace(/^(?:\/usr(?:\/local)?)?\/s?bin\//, '');
  const names = program === 'for' ? args.slice(0, 1) : operandsOf(args, /^-\w*[pdnt]$/);
  if (/^(?:for|read|mapfile)$/.test(program)) {
    const value = program === 'for' ? (args[2] ?? '$()') : '$()';
    assignments.push(...names.map((name): [string, string] => [name, value]));
  }
  return { program, args, assignments, inputs, outputs, isBounded, isOptional };
}

function withInnerCalls(call: Call, depth: number): Call[] {
  const { args, isBounded, isOptional, program } = call;
  const inner = (script: string): Call[] =>
    findCalls(script, depth + 1).map((one) => ({
      ...one,
      isBounded: isBounded || one.isBounded,
      isOptional: isOptional || one.isOptional,
    }));
  if (/^(?:ba)?sh$/.test(program) && /^-[a-z]*c$/.test(args[0] ?? '')) return inner(args[1] ?? '');
  if (program === 'su') return [call, ...valuesOf(args, '-c', '--command').flatMap(inner)];
  if (program === 'find') return [call, ...valuesOf(args, '-exec').flatMap(inner)];
  if (/^(?:command|exec|nohup)$/.test(program) && /^\w/.test(args[0] ?? '')) {
    return [call, ...withInnerCalls({ ...call, program: args[0]!, args: args.slice(1) }, depth)];
  }
  if (program !== 'ssh') return [call];
  const [remote = '', ...rest] = args.slice(findOperand(args, SSH_VALUE_OPTION));
  const script = rest.slice(findOperand(rest, SSH_VALUE_OPTION)).join(' ');
  return [call, ...inner(script).map((one) => ({ remote, ...one }))];
}

function unquote(word: string): string {
  return word.replaceAll(/'([^']*)'|"((?:[^"\\]|\\[^])*)"|\\(.)/g, '$1$2$3');
}

function findOperand(args: readonly string[], valueOption: RegExp): number {
  let at = 0;
  while (args[at]?.startsWith('-')) at += valueOption.test(args[at]!) ? 2 : 1;
  return at;
}

/** The arguments that are neither options nor the values of those that match `valueOption`. */
export function operandsOf(args: readonly string[], valueOption?: RegExp): string[] {
  return args.filter((arg, at) => !arg.startsWith('-') && !valueOption?.test(args[at - 1] ?? ''));
}

/** The values of an option, written as `NAME VALUE` or `NAME=VALUE`. */
export function valuesOf(args: readonly string[], ...names: string[]): string[] {
  return args.flatMap((arg, at) => {
    if (names.includes(arg)) return args[at + 1] ?? [];
    return names.some((name) => arg.startsWith(`${name}=`)) ? arg.replace(/^[^=]*=/, '') : [];
  });
}
