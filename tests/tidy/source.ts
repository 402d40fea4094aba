// Reads and parses the project's files for the tidy rules.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { listFiles } from '../../scripts/build/built-site.mjs';

export const root = fileURLToPath(new URL('../../', import.meta.url));

export interface Source {
  /** Relative to the project root, with forward slashes. */
  path: string;
  text: string;
}

/** Returns one `path:line: message` for each violation. */
export type Rule = (source: Source) => string[];

const folders = [
  '.ci',
  'command',
  'content',
  'deploy',
  'labs',
  'public',
  'scripts',
  'src',
  'tests',
];
const rootFiles = [
  ...['README.md', 'CONTRIBUTING.md', 'NOTICE', 'package.json', 'tsconfig.json'],
  ...['astro.config.mjs', 'playwright.config.ts', 'vitest.config.ts', '.oxlintrc.json'],
  'dependency-cruiser.config.ts',
];
const textual =
  /\.(astro|css|html|json|md|mdx|mjs|svg|ts|tsx|txt|ya?ml)$|^\.ci\/|NOTICE$|_headers$/;

/** The project's text files, apart from the team fixture, which follows its own conventions. */
export function readSources(): Source[] {
  const inFolders = folders.flatMap((folder) => listFiles(root, `${folder}/`));
  const paths = [...inFolders, ...rootFiles].filter(
    (path) => textual.test(path) && !path.startsWith('tests/team/kept/'),
  );
  return paths.map((path) => ({ path, text: readFileSync(root + path, 'utf8') }));
}

export function isCode({ path }: Source): boolean {
  return /\.(ts|tsx|mjs|astro|mdx)$/.test(path);
}

/** A lesson's tests are in labs/, but follow the rules of tests/. */
export function isTest(path: string): boolean {
  return path.startsWith('tests/') || path.endsWith('.test.ts');
}

/** A lesson's files/ are copied to a lab's hosts. They aren't part of the simulator. */
export function isLessonFile(path: string): boolean {
  return /^labs\/lessons\/[^/]+\/files\//.test(path);
}

const trees = new WeakMap<Source, ts.SourceFile>();

/** Returns the syntax tree, which is cached. */
export function parse(source: Source): ts.SourceFile {
  const known = trees.get(source);
  if (known !== undefined) return known;
  const kind = /\.(ts|mjs)$/.test(source.path) ? ts.ScriptKind.TS : ts.ScriptKind.TSX;
  const code = codeOf(source);
  const tree = ts.createSourceFile(source.path, code, ts.ScriptTarget.Latest, true, kind);
  trees.set(source, tree);
  return tree;
}

/** Calls `see` with every node of a source, parents first. */
export function visit(source: Source, see: (node: ts.Node) => void): void {
  const walk = (node: ts.Node): void => {
    see(node);
    ts.forEachChild(node, walk);
  };
  walk(parse(source));
}

export function at(source: Source, node: ts.Node, message: string): string {
  const tree = parse(source);
  const { line } = tree.getLineAndCharacterOfPosition(node.getStart(tree));
  return `${source.path}:${line + 1}: ${message}`;
}

/** Blanks everything in a file except its TypeScript, which preserves the line numbers. */
function codeOf({ path, text }: Source): string {
  if (path.endsWith('.astro')) {
    const parts = /^---\n.*?\n---$|<script\b[^>]*>.*?<\/script>/gms;
    const inside = (part: string): string => part.replace(/^---|---$|<\/?script\b[^>]*>/g, blank);
    return keep(text, parts, inside);
  }
  if (path.endsWith('.mdx')) {
    const prose = text.replace(/^(```|~~~).*?^\1/gms, blank);
    return keep(prose, /^(import|export)\b.*?(;|['"])$/gms, (part) => part);
  }
  return text;
}

function keep(text: string, parts: RegExp, inside: (part: string) => string): string {
  let kept = '';
  let end = 0;
  for (const part of text.matchAll(parts)) {
    kept += blank(text.slice(end, part.index)) + inside(part[0]);
    end = part.index + part[0].length;
  }
  return kept + blank(text.slice(end));
}

function blank(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}
