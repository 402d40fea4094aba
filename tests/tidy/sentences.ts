/*
 * English is made last, from facts, so the narration never reads it back. This rule reports code
 * there that matches or edits a sentence's words, or an event's.
 */
import ts from 'typescript';
import { at, isCode, visit, type Rule } from './source.ts';

const NARRATION = 'src/lab/narration/';
const PROBLEM_WORDING = 'labs/observers/account/problem-wording/';
const WORDS = /^(?:lead|rest|clause|text|label)$/;
/** These return words. */
const FORMATTER = /^format[A-Z]/;
const STRING_METHODS = [
  ...['includes', 'startsWith', 'endsWith', 'indexOf', 'lastIndexOf', 'match', 'matchAll'],
  ...['search', 'replace', 'replaceAll', 'slice', 'substring', 'split', 'at'],
];
/** It withholds a sentence that has an untaught term. */
const FILTER = 'isAside';

export const checkSentences: Rule = (source) => {
  const isWording = [NARRATION, PROBLEM_WORDING].some((folder) => source.path.startsWith(folder));
  if (!isWording || !isCode(source)) return [];
  // Outside the model, a subject is that of a question to _Why?_.
  const isModel = source.path.startsWith(`${NARRATION}model/`);
  const hasWords = (node: ts.Node): boolean => {
    if (ts.isIdentifier(node)) return WORDS.test(node.text) || (isModel && node.text === 'subject');
    if (ts.isPropertyAccessExpression(node)) return hasWords(node.name);
    if (ts.isCallExpression(node)) return FORMATTER.test(node.expression.getText());
    return ts.forEachChild(node, hasWords) === true;
  };
  const findings: string[] = [];
  visit(source, (node) => {
    if (listRead(node).some(hasWords) && !isInFilter(node))
      findings.push(at(source, node, 'switch on the sentence’s `about` or the event’s `fact`'));
  });
  return findings;
};

/** The expressions that a node matches, cuts or compares with fixed words. */
function listRead(node: ts.Node): readonly ts.Node[] {
  if (ts.isBinaryExpression(node) && /^[=!]==$/.test(node.operatorToken.getText())) {
    const isFixed = (one: ts.Node): boolean =>
      ts.isTemplateExpression(one) || (ts.isStringLiteralLike(one) && one.text !== '');
    if (isFixed(node.right)) return [node.left];
    return isFixed(node.left) ? [node.right] : [];
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return [];
  const { expression, name } = node.expression;
  if (name.text === 'test' || name.text === 'exec') return node.arguments;
  return STRING_METHODS.includes(name.text) ? [expression] : [];
}

function isInFilter(node: ts.Node): boolean {
  return ts.findAncestor(node, ts.isFunctionDeclaration)?.name?.text === FILTER;
}
