/* Fills a set-up block with the shell functions that its page calls. README.md has the syntax. */
import { readdirSync, readFileSync } from 'node:fs';
import { selectLines } from './select-lines.ts';
import { BLOCK } from './values/fill.ts';

const MARKER = /^<!-- functions(?: (not )?on (.+))? -->$/m;
const DEFINITION = /\n[\w-]+\(\) /g;

/** Each function's source, with its comment, by name. */
export type ShellFunctions = ReadonlyMap<string, string>;

/** Reads every `NAME.sh`, with the lines that the tags select. */
export function readFunctions(folder: string, tags: readonly string[]): ShellFunctions {
  const files = readdirSync(folder).filter((file) => file.endsWith('.sh'));
  return new Map(
    files.map((file) => {
      const source = readFileSync(`${folder}/${file}`, 'utf8')
        .replaceAll('\r\n', '\n')
        .replaceAll(/^#(if .+|else|end)$/gm, '<!-- $1 -->');
      return [file.replace(/\.sh$/, ''), selectLines(source, tags).trim()];
    }),
  );
}

/** Replaces each `functions` comment. A function that the page defines itself is left out. */
export function insertFunctions(text: string, functions: ShellFunctions): string {
  const blocks = [...text.matchAll(BLOCK)];
  const defined = new Set(text.match(DEFINITION));
  const missing = new Map([...functions].filter(([name]) => !defined.has(`\n${name}() `)));
  return text.replaceAll(BLOCK, (block) =>
    block.replace(MARKER, (_, negation: string | undefined, hosts = '') => {
      const callers = blocks.filter(([, title]) => title!.includes(hosts) !== Boolean(negation));
      const code = [block, ...callers.map((caller) => caller[2])].join('\n');
      return [...findCalled(code, missing)].map((name) => missing.get(name)).join('\n\n');
    }),
  );
}

/** In the order of their first use, so that the block reads like the page. */
function findCalled(code: string, functions: ShellFunctions, found = new Set<string>()) {
  for (const word of code.replaceAll(/(?:^| )# .*/gm, '').match(/[\w-]+/g) ?? []) {
    if (!functions.has(word) || found.has(word)) continue;
    found.add(word);
    findCalled(functions.get(word)!, functions, found);
  }
  return found;
}
