/*
 * `nowUs` is monotonic time and ignores calendar jumps. A date made from it looks right in every
 * test that doesn't jump, and is a year behind in one that does.
 */
import ts from 'typescript';
import { at, visit } from './source.ts';
import type { Rule } from './source.ts';

const DATE_FUNCTION =
  /^(calendarTime|formatDate|formatRfc3339|formatTimestamp|formatZap|httpDate)$/;

/** Reports dates that are computed from monotonic time. */
export const checkClocks: Rule = (source) => {
  if (!source.path.startsWith('labs/')) return [];
  const findings: string[] = [];
  visit(source, (node) => {
    if (ts.isIdentifier(node) && node.text === 'nowUs' && ts.findAncestor(node, isDate)) {
      findings.push(at(source, node, 'nowUs: use wallUs for dates, ages and expiry'));
    }
  });
  return findings;
};

function isDate(node: ts.Node): boolean | 'quit' {
  if (ts.isStatement(node) || ts.isFunctionLike(node)) return 'quit';
  if (ts.isCallExpression(node)) return DATE_FUNCTION.test(node.expression.getText());
  return ts.isBinaryExpression(node) && node.getText().includes('EPOCH_SECONDS');
}
