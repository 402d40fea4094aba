/*
 * The same seed and inputs must produce the same trace, byte for byte, in Node and in every
 * browser. So lab code takes time and randomness from the kernel, and uses nothing that depends on
 * the host, the locale or the JavaScript engine. Only labs/host and labs/drill may use real time.
 * Each finding
 * names the replacement.
 */
import ts from 'typescript';
import { at, isLessonFile, isTest, visit } from './source.ts';
import type { Rule } from './source.ts';

const timer = 'yield* sleep(…) in a process';
const generator = 'use a generator and yield* instead';
const elsewhere = 'the simulation must not depend on garbage collection';

const bannedNames = new Map([
  ['Date', "use the kernel clock and the lab's date formatters"],
  ['performance', 'use the kernel clock'],
  ['setTimeout', timer],
  ['setInterval', timer],
  ['setImmediate', timer],
  ['queueMicrotask', timer],
  ['requestAnimationFrame', timer],
  ['Promise', generator],
  ['Intl', 'format it explicitly, because locales differ between machines'],
  ['WeakRef', elsewhere],
  ['FinalizationRegistry', elsewhere],
]);

const exact = 'engines round it differently: use whole numbers, a table, or + - * / and Math.sqrt';
const inexact = [
  ...['acos', 'acosh', 'asin', 'asinh', 'atan', 'atan2', 'atanh', 'cbrt', 'cos', 'cosh', 'exp'],
  ...['expm1', 'hypot', 'log', 'log10', 'log1p', 'log2', 'pow', 'sin', 'sinh', 'tan', 'tanh'],
];
const bannedMath = new Map([
  ['random', 'use the seeded generator that the kernel gives each process'],
  ...inexact.map((name): [string, string] => [name, exact]),
]);

const byUnits = 'compare by code units with < and >';

/** Reports anything that could make two runs with the same seed differ. */
export const checkDeterminism: Rule = (source) => {
  const { path } = source;
  if (!/^labs\/.*\.tsx?$/.test(path) || /^labs\/(?:host|drill)\//.test(path)) return [];
  if (isTest(path) || isLessonFile(path)) return [];
  const findings: string[] = [];
  visit(source, (node) => {
    const found = banned(node);
    if (found !== undefined) findings.push(at(source, node, `${found.what}: ${found.instead}`));
  });
  return findings;
};

function banned(node: ts.Node): { what: string; instead: string } | undefined {
  if (ts.isPropertyAccessExpression(node)) return bannedProperty(node);
  if (ts.isIdentifier(node) && !isOnlyALabel(node)) {
    const instead = bannedNames.get(node.text);
    return instead === undefined ? undefined : { what: node.text, instead };
  }
  if (node.kind === ts.SyntaxKind.AsyncKeyword) return { what: 'async', instead: generator };
  if (ts.isAwaitExpression(node)) return { what: 'await', instead: generator };
  if (ts.isBinaryExpression(node) && isPower(node.operatorToken.kind)) {
    return isExactPower(node) ? undefined : { what: '**', instead: exact };
  }
  return undefined;
}

function bannedProperty(node: ts.PropertyAccessExpression) {
  const name = node.name.text;
  const owner = node.expression.getText();
  if (name === 'localeCompare') return { what: name, instead: byUnits };
  if (name.startsWith('toLocale'))
    return { what: name, instead: 'use the locale-independent function' };
  const table = { Math: bannedMath, globalThis: bannedNames }[owner];
  const instead = table?.get(name);
  return instead === undefined ? undefined : { what: `${owner}.${name}`, instead };
}

function isPower(kind: ts.SyntaxKind): boolean {
  return (
    kind === ts.SyntaxKind.AsteriskAsteriskToken ||
    kind === ts.SyntaxKind.AsteriskAsteriskEqualsToken
  );
}

/** `**` is allowed between two numeric literals, or in a statement that uses BigInts. */
function isExactPower(node: ts.BinaryExpression): boolean {
  if (ts.isNumericLiteral(node.left) && ts.isNumericLiteral(node.right)) return true;
  const statement = ts.findAncestor(node, ts.isStatement);
  return statement !== undefined && /\b\d+n\b/.test(statement.getText());
}

/** Whether this is only a property name, such as a `Date` header, rather than the global. */
function isOnlyALabel(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.name === node;
  if (ts.isQualifiedName(parent)) return parent.right === node;
  const named =
    ts.isPropertyAssignment(parent) ||
    ts.isPropertySignature(parent) ||
    ts.isPropertyDeclaration(parent) ||
    ts.isMethodDeclaration(parent) ||
    ts.isMethodSignature(parent) ||
    ts.isEnumMember(parent);
  return named && parent.name === node;
}
