/*
 * Readers should learn the terms that the Kubernetes documentation uses. This rule rejects informal
 * substitutes that have no other use in the course. Words such as "copy" and "machine" are often
 * correct, so they are left to review.
 */
import ts from 'typescript';
import { at, visit } from './source.ts';
import type { Rule } from './source.ts';

const substitutes: [pattern: RegExp, instead: string][] = [
  [/\b(a|the|your|its|this|that) wish\b|\bwishes\b/i, '"desired state" or "spec"'],
  [/(?<!credential )\bhelpers?\b(?! (container|process|script|function))/i, '"component"'],
  [/\bcut(s|ting)? (a|the|its) cable\b|\bcut cables?\b/i, '"partition the network"'],
  [/\bmend(s|ed|ing)?\b/i, '"fix" or "restore"'],
  [/\bthe door\b/i, '"the API server"'],
  [/\b(is|are) well( again)?(?=[.,;:!?])/i, '"is healthy"'],
  [/\b(falls?|fell|fallen) silent\b/i, '"stops sending heartbeats"'],
  [/\bstands in\b(?! for\b|$)/i, '"is in"'],
];

/** Code, link targets and ids are permanent, so they may keep the old words. */
const notProse = /`[^`]*`|\]\([^)]*\)|\b(id|kind|lesson|step|at|href)="[^"]*"/g;

export const checkVocabulary: Rule = (source) => {
  if (/^content\/.*\.mdx?$/.test(source.path)) {
    return source.text
      .split('\n')
      .flatMap((line, index) => check(line).map((why) => `${source.path}:${index + 1}: ${why}`));
  }
  if (!/^(labs\/lessons|labs\/incidents|src|content)\/.*\.tsx?$/.test(source.path)) return [];
  const findings: string[] = [];
  visit(source, (node) => {
    const isText = ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node);
    // A string of one word is an id or a stored value.
    if ((isText && node.text.includes(' ')) || ts.isJsxText(node)) {
      findings.push(...check(node.text).map((why) => at(source, node, why)));
    }
  });
  return findings;
};

function check(text: string): string[] {
  const prose = text.replace(notProse, '…');
  return substitutes.flatMap(([pattern, instead]) => {
    const found = pattern.exec(prose);
    return found === null ? [] : [`"${found[0]}": write ${instead}`];
  });
}
