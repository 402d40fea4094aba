/**
 * man, with a short page for each program.
 *
 * The real pages are long and describe many features the lab lacks, so page-table.ts has our own.
 * Each gives the name, a synopsis and what's modelled.
 *
 * Not modelled: a pager, sections 2 to 7, and pages for programs that have `--help`.
 *
 * Source: the layout and messages of man-db 2.11
 */
import type { Process, Program } from '../../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../../cluster/machine/process-environment.ts';
import type { Completion } from '../completion.ts';
import { compileRegex, loadRegexEngine } from '../regex/index.ts';
import { pages, type Page } from './page-table.ts';

const WIDTH = 78;
const INDENT = '       ';
const NOT_FOUND = 16;

export const man: Program = function* (process, argv) {
  const words = argv.slice(1);
  const isSearch = words[0] === '-k' || words[0] === '--apropos';
  const names = (isSearch ? words.slice(1) : words).filter((word) => !/^[1-9]$/.test(word));
  if (names.length === 0) {
    const what = isSearch ? 'apropos what?' : 'What manual page do you want?';
    yield* process.warn(`${what}\n${isSearch ? '' : "For example, try 'man man'.\n"}`);
    return 1;
  }
  if (isSearch) yield* loadRegexEngine();
  let status = 0;
  for (const name of names) {
    const found = isSearch ? search(process, name) : format(process, name);
    if (found !== undefined) yield* process.print(found);
    else {
      const what = isSearch ? `${name}: nothing appropriate.` : `No manual entry for ${name}`;
      yield* process.warn(`${what}\n`);
      status = NOT_FOUND;
    }
  }
  return status;
};

function format(process: Process, name: string): string | undefined {
  const page = pages[name];
  if (!page || !isInstalled(process, name)) return undefined;
  const title = `${name.toUpperCase()}(${page.section})`;
  const middle = 'Quorate Lab Manual';
  const gap = ' '.repeat(Math.floor((WIDTH - middle.length) / 2) - title.length);
  const head = `${title}${gap}${middle}${gap}${title}`;
  return (
    `${head}\n\n` +
    `NAME\n${INDENT}${name} - ${page.what}\n\n` +
    `SYNOPSIS\n${page.synopsis.map((line) => fold(line)).join('')}\n` +
    `IN THIS LAB\n${fold(page.modelled)}`
  );
}

/** Indents and word-wraps text to the page width. */
function fold(text: string): string {
  let [out, line] = ['', ''];
  for (const word of text.split(' ')) {
    if (line !== '' && INDENT.length + line.length + word.length + 1 > WIDTH) {
      out += `${INDENT}${line}\n`;
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return `${out}${INDENT}${line}\n`;
}

/** Implements `man -k`, matching a regex against page names and descriptions. */
function search(process: Process, word: string): string | undefined {
  const pattern = compileRegex(word, 'basic', 'i');
  if ('error' in pattern) return undefined;
  const lines = Object.entries(pages)
    .filter(([name, page]) => pattern.test(`${name} ${page.what}`) && isInstalled(process, name))
    .map(([name, page]) => summary(name, page));
  return lines.length === 0 ? undefined : lines.join('');
}

/** Only installed programs have man pages. For example, an etcd-only host has no `man kubectl`. */
function isInstalled(process: Process, name: string): boolean {
  return processEnvironmentOf(process).findProgram(name, '/') !== undefined;
}

/** Formats a line of `man -k` output. */
function summary(name: string, { section, what }: Page): string {
  return `${`${name} (${section})`.padEnd(20)} - ${what}\n`;
}

export const manPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/man', man]]);

export const manCompletions: ReadonlyMap<string, Completion> = new Map([
  ['man', () => Object.keys(pages)],
]);
