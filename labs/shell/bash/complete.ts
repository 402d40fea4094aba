import type { Task } from '../../cluster/kernel/index.ts';
import type { CompletionQuery } from '../completion.ts';
import type { Candidate, CompletionResult } from '../editor/index.ts';
import { keywords } from './builtins/describe.ts';
import { substitute } from './expand.ts';
import { backslashWord } from './quote.ts';
import type { Shell } from './shell.ts';

/** Matches text that ends where a command name is expected, such as after `|` or `then`. */
const commandStart = /(^|[|&;(`\n]|\$\(|\b(then|do|else|if|while|until|time)\s|!)\s*$/;

/** Tab-completes the word before the cursor as a variable, command, argument or file name. */
export function* completeLine(shell: Shell, before: string): Task<CompletionResult> {
  const typed = /(?:[^\s\\|&;<>()="'`]|\\[^])*$/.exec(before)![0];
  const quoted = /(["'])((?:(?!\1)[^])*)$/.exec(before);
  const isQuoted = quoted !== null && countQuotes(before, quoted[1]!) % 2 === 1;
  const [raw, quote] = isQuoted ? [quoted[2]!, quoted[1]!] : [typed, ''];
  const word = quote === '' ? raw.replace(/\\([^])/g, '$1') : raw;
  const head = before.slice(0, before.length - raw.length - quote.length);
  const candidates = /\$\w*$/.test(raw)
    ? variableCandidates(shell, raw)
    : commandStart.test(head) && !word.includes('/')
      ? commandCandidates(shell, word)
      : yield* argumentCandidates(shell, head, word, quote);
  return { length: raw.length, candidates };
}

function countQuotes(text: string, quote: string): number {
  return text.split(quote).length - 1;
}

function variableCandidates(shell: Shell, raw: string): readonly Candidate[] {
  const at = raw.lastIndexOf('$');
  const names = shell.variables.names().filter((name) => name.startsWith(raw.slice(at + 1)));
  return names.map((name) => ({
    text: `${raw.slice(0, at)}$${name}`,
    label: `$${name}`,
    end: ' ',
  }));
}

function commandCandidates(shell: Shell, word: string): readonly Candidate[] {
  const names = new Set([
    ...shell.builtins.keys(),
    ...keywords,
    ...shell.functions.keys(),
    ...shell.aliases.keys(),
  ]);
  for (const folder of shell.searchPath) {
    for (const name of shell.files.list(shell.resolve(folder)) ?? []) {
      if (shell.isExecutable(shell.resolve(`${folder}/${name}`))) names.add(name);
    }
  }
  return plainCandidates([...names], word);
}

function plainCandidates(names: readonly string[], word: string): readonly Candidate[] {
  const fitting = names.filter((name) => name.startsWith(word)).sort();
  return fitting.map((name) => {
    const end = name.endsWith('=') || name.endsWith('/') ? '' : ' ';
    return { text: backslashWord(name), label: name, end };
  });
}

function* argumentCandidates(
  shell: Shell,
  head: string,
  word: string,
  quote: string,
): Task<readonly Candidate[]> {
  const last = head.split(/[|&;\n]|\$\(/).at(-1)!;
  const isRedirect = /[<>]\s*$/.test(last);
  const words = last.trim().split(/\s+/);
  const [name = ''] = words;
  const program = shell.completedAs.get(name) ?? name;
  const offered = isRedirect ? undefined : shell.completions.get(program);
  if (offered !== undefined) {
    const complete = 'load' in offered ? yield* offered.load() : offered;
    const names = complete([...words, word], shell.machine);
    if ('line' in names) return plainCandidates(yield* runCompletionQuery(shell, names), word);
    const fitting = plainCandidates(names, word);
    if (fitting.length > 0) return fitting;
  }
  return fileCandidates(shell, word, quote, words[0] === 'cd');
}

/** Runs a completion command as `$(…)` would, but preserves `$?`. */
function* runCompletionQuery(
  shell: Shell,
  { line, read }: CompletionQuery,
): Task<readonly string[]> {
  const parsed = shell.language.parseScript(`${line} 2>/dev/null`);
  if (parsed.kind !== 'script') return [];
  const { status } = shell;
  const output = yield* substitute(shell, parsed.script);
  shell.status = status;
  return read(output);
}

function fileCandidates(
  shell: Shell,
  word: string,
  quote: string,
  isFolderOnly: boolean,
): readonly Candidate[] {
  const { files } = shell;
  const slash = word.lastIndexOf('/') + 1;
  const [folder, part] = [word.slice(0, slash), word.slice(slash)];
  const home = shell.variables.get('HOME') ?? '/root';
  const path = shell.resolve(folder.replace(/^~(?=\/)/, home) || '.');
  const candidates: Candidate[] = [];
  for (const name of files.list(path) ?? []) {
    if (!name.startsWith(part) || (part === '' && name.startsWith('.'))) continue;
    const isFolder = files.isDirectory(path === '/' ? `/${name}` : `${path}/${name}`);
    if (isFolderOnly && !isFolder) continue;
    const whole = folder + name + (isFolder ? '/' : '');
    const text = quote === '' ? backslashWord(whole).replace(/^\\~/, '~') : whole;
    const end = isFolder ? '' : `${quote} `;
    candidates.push({ text, label: name + (isFolder ? '/' : ''), end });
  }
  return candidates;
}
