// Playwright's own `test` ignores page errors, so only the fixtures that add the check import it.
import ts from 'typescript';
import { at, isCode, parse, type Rule } from './source.ts';

const fixtures = ['tests/browser/fixtures.ts', 'tests/browser/webkit/fixtures.ts'];

export const checkBrowserFixture: Rule = (source) => {
  const { path } = source;
  if (!path.startsWith('tests/browser/') || !isCode(source) || fixtures.includes(path)) return [];
  return parse(source)
    .statements.filter(ts.isImportDeclaration)
    .filter(importsPlaywrightTest)
    .map((node) => at(source, node, 'import `test` from fixtures.ts, which fails on page errors'));
};

function importsPlaywrightTest({ importClause, moduleSpecifier }: ts.ImportDeclaration): boolean {
  if (!importClause || !moduleSpecifier.getText().includes('playwright/test')) return false;
  const { name: defaultImport, namedBindings } = importClause;
  if (defaultImport || !namedBindings || ts.isNamespaceImport(namedBindings)) return true;
  return namedBindings.elements.some(
    ({ name, propertyName }) => (propertyName ?? name).text === 'test',
  );
}
