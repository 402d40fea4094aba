/*
 * Length limits for files and lines. oxlint limits functions, but it reads neither styles nor the
 * markup of Astro files. Data tables, named `…-table.ts`, are exempt, and a lesson's steps may be
 * any length.
 */
import { isTest, type Rule } from './source.ts';

const linesPerFile = 400;
const columnsPerLine = 100;

const measured = /\.(astro|css|mjs|ts|tsx)$/;
const isProduct = (path: string): boolean => /^(labs|src)\//.test(path) && !isTest(path);

export const checkFileLength: Rule = ({ path, text }) => {
  if (!isProduct(path) || !measured.test(path) || isTable(path) || isSteps(path)) return [];
  const lines = text.trimEnd().split('\n').length;
  if (lines <= linesPerFile) return [];
  return [`${path}:1: ${lines} lines; the limit is ${linesPerFile}, so split the file`];
};

export const checkLineLength: Rule = ({ path, text }) => {
  if (!measured.test(path) || isTable(path)) return [];
  return text.split('\n').flatMap((line, index) => {
    const columns = [...withoutUnbreakable(line)].length;
    if (columns <= columnsPerLine) return [];
    return [`${path}:${index + 1}: ${columns} columns; the limit is ${columnsPerLine}`];
  });
};

function isTable(path: string): boolean {
  return path.endsWith('-table.ts');
}

function isSteps(path: string): boolean {
  return /^labs\/lessons\/[^/]+\/steps\.ts$/.test(path);
}

/** A comment is matched too, so that its apostrophes and backticks aren't taken for quotes. */
const COMMENT_OR_STRING = /(^\s*\*|\/[/*]).*|(?<!\w)(['"`])(?:\\.|(?!\2)[^\\])*\2/g;

/** URLs can't be wrapped, and a string stays in one piece so that it can be searched for. */
function withoutUnbreakable(line: string): string {
  return line
    .replace(COMMENT_OR_STRING, (text, comment?: string) => (comment ? text : ''))
    .replace(/https?:\/\/\S+/g, '');
}
