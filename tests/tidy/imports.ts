// Finds what a file imports, for the rules on layers.
import { posix } from 'node:path';
import ts from 'typescript';
import { visit, type Source } from './source.ts';

export interface Import {
  node: ts.Node;
  specifier: string;
  typeOnly: boolean;
  /** A `?worker&url` import, which yields only a URL and loads no code into the importer. */
  worker: boolean;
}

/** Returns the project-relative path, or undefined for a package. */
export function resolveImport(path: string, specifier: string): string | undefined {
  // A glob may exclude a path with a leading '!'.
  const plain = specifier.replace(/^!|\?.*$/g, '');
  if (plain.startsWith('/') || plain.startsWith('#src/')) return plain.slice(1);
  if (!plain.startsWith('.')) return undefined;
  return posix.join(posix.dirname(path), plain);
}

/** Finds import and export statements, `import()`, globs and `new URL(…, import.meta.url)`. */
export function findImports(source: Source): Import[] {
  const found: Import[] = [];
  visit(source, (node) => {
    const typeOnly = isTypeOnly(node);
    for (const specifier of specifiersOf(node)) {
      found.push({ node, specifier, typeOnly, worker: specifier.endsWith('?worker&url') });
    }
  });
  return found;
}

function specifiersOf(node: ts.Node): string[] {
  const text = (one: ts.Node | undefined): string[] =>
    one !== undefined && ts.isStringLiteralLike(one) ? [one.text] : [];

  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
    return text(node.moduleSpecifier);
  }
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
    return text(node.argument.literal);
  }
  if (ts.isCallExpression(node)) {
    const callee = node.expression.getText();
    if (callee !== 'import' && callee !== 'import.meta.glob') return [];
    const [first] = node.arguments;
    const many = first !== undefined && ts.isArrayLiteralExpression(first);
    return many ? first.elements.flatMap(text) : text(first);
  }
  if (ts.isNewExpression(node) && node.expression.getText() === 'URL') {
    const [first, base] = node.arguments ?? [];
    return base?.getText() === 'import.meta.url' ? text(first) : [];
  }
  return [];
}

function isTypeOnly(node: ts.Node): boolean {
  if (ts.isImportTypeNode(node)) return true;
  if (ts.isImportDeclaration(node)) {
    return node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
  }
  return ts.isExportDeclaration(node) && node.isTypeOnly;
}
