/*
 * Length limits for files, functions and lines. Data tables are exempt: files named `…-table.ts`,
 * and any that are listed in `exempt`.
 */
import ts from 'typescript';
import { at, isTest, parse, visit } from './source.ts';
import type { Rule } from './source.ts';

const linesPerFile = 400;
const linesPerFunction = 70;
const columnsPerLine = 100;

/** Exempt paths, each with its reason. */
const exempt = new Map<string, string>([]);

const measured = /\.(astro|css|mjs|ts|tsx)$/;
const isProduct = (path: string): boolean => /^(labs|src)\//.test(path) && !isTest(path);

export const checkFileLength: Rule = ({ path, text }) => {
  if (!isProduct(path) || !measured.test(path) || isTable(path)) return [];
  const lines = text.trimEnd().split('\n').length;
  if (lines <= linesPerFile) return [];
  return [`${path}:1: ${lines} lines; the limit is ${linesPerFile}, so split the file`];
};

export const checkFunctionLength: Rule = (source) => {
  if (!isProduct(source.path) || !/\.tsx?$/.test(source.path)) return [];
  const tree = parse(source);
  const findings: string[] = [];
  visit(source, (node) => {
    if (!ts.isFunctionLike(node) || !('body' in node) || node.body === undefined) return;
    const first = tree.getLineAndCharacterOfPosition(node.getStart(tree)).line;
    const lines = tree.getLineAndCharacterOfPosition(node.end).line - first + 1;
    if (lines <= linesPerFunction) return;
    const advice = `this function has ${lines} lines; the limit is ${linesPerFunction}`;
    findings.push(at(source, node, advice));
  });
  return findings;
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
  return path.endsWith('-table.ts') || exempt.has(path);
}

/** URLs, SVG path data and the path of a one-name import can't be wrapped, so they don't count. */
function withoutUnbreakable(line: string): string {
  return line.replace(/https?:\/\/\S+|\bd="[^"]*"|(?<=^import \{ \w+ \} from )'.*'/g, '');
}
