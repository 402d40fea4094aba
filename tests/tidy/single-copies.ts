/*
 * The site has one implementation of each small thing that many features need, so that a fallback
 * or a browser's quirk is handled once. This rule reports a second one, and names the first.
 */
import ts from 'typescript';
import { at, isCode, visit, type Rule } from './source.ts';

interface SingleCopy {
  /** The file or folder that implements it. */
  home: string;
  replacement: string;
  matches: (node: ts.Node) => boolean;
}

const singleCopies: SingleCopy[] = [
  {
    home: 'src/ui/copy-text.ts',
    replacement: 'copyText or CopyButton',
    matches: (node) =>
      ts.isPropertyAccessExpression(node) && /\bclipboard\??\.write(?:Text)?$/.test(node.getText()),
  },
  { home: 'src/ui/Dialog.tsx', replacement: 'Dialog', matches: isDialog },
  { home: 'src/ui/download.ts', replacement: 'download', matches: named(/^createObjectURL$/) },
  { home: 'src/ui/format-list.ts', replacement: 'formatList', matches: named(/^ListFormat$/) },
  { home: 'src/ui/plural.ts', replacement: 'plural', matches: isPluralSuffix },
  {
    home: 'src/storage/',
    replacement: 'stored.ts, strict.ts or tab-storage.ts',
    matches: named(/^(?:local|session)Storage$/),
  },
];

/** These run before the first paint, and can't import anything. */
const INLINE_SCRIPT = /<script\b[^>]*\bis:inline\b[^>]*(?<!\/)>.*?<\/script>/gs;

export const checkSingleCopies: Rule = (source) => {
  const { path, text } = source;
  if (!path.startsWith('src/') || !isCode(source)) return [];
  const bundled = path.endsWith('.astro')
    ? { path, text: text.replace(INLINE_SCRIPT, (script) => script.replace(/[^\n]/g, '')) }
    : source;
  const elsewhere = singleCopies.filter(({ home }) => !path.startsWith(home));
  const findings: string[] = [];
  visit(bundled, (node) => {
    for (const { home, replacement, matches } of elsewhere) {
      if (matches(node)) findings.push(at(bundled, node, `use ${replacement}; see ${home}`));
    }
  });
  return findings;
};

function named(name: RegExp): SingleCopy['matches'] {
  return (node) => ts.isIdentifier(node) && name.test(node.text);
}

function isDialog(node: ts.Node): boolean {
  if (ts.isJsxOpeningLikeElement(node)) return node.tagName.getText() === 'dialog';
  return ts.isCallExpression(node) && /^[\w.]*\bcreateElement\('dialog'\)$/.test(node.getText());
}

/** A choice between `''` and `'s'`, or between `'pod'` and `'pods'` after a comparison with 1. */
function isPluralSuffix(node: ts.Node): boolean {
  if (!ts.isConditionalExpression(node) || !/[=>] 1$/.test(node.condition.getText())) return false;
  const { whenTrue, whenFalse } = node;
  if (!ts.isStringLiteral(whenTrue) || !ts.isStringLiteral(whenFalse)) return false;
  const isSingularFirst = /[^!]== 1$/.test(node.condition.getText());
  const [one, many] = isSingularFirst ? [whenTrue, whenFalse] : [whenFalse, whenTrue];
  return many.text === `${one.text}s`;
}
