// Runs dependency-cruiser on a copy of the sources. It can't read .astro and .mdx files, globs,
// `new URL(…, import.meta.url)` or an import's query, so the copy has plain imports for those.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { cruise, type ICruiseResult, type IModule } from 'dependency-cruiser';
import ts from 'typescript';
import ruleSet from '../../dependency-cruiser.config.ts';
import { isCode, isTest, parse, visit, type Source } from './source.ts';

const FOLDERS = ['labs', 'src', 'content'];

/** Returns one line for each import that breaks a rule. */
export async function checkImports(sources: readonly Source[]): Promise<string[]> {
  const { modules, summary } = await cruiseCopy(sources);
  const rules = [...ruleSet.forbidden, ...ruleSet.required];
  const violations = summary.violations.map(({ from, rule, to }) => {
    const { comment } = rules.find(({ name }) => name === rule.name)!;
    return `${from.replace(/(?<=\.astro|\.mdx)\.tsx$/, '')} → ${to}: ${comment}`;
  });
  return [...violations, ...findFolderCycles(modules)];
}

async function cruiseCopy(sources: readonly Source[]): Promise<ICruiseResult> {
  // Outside the project, a package doesn't resolve, so the rules see its plain name.
  const baseDir = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-layers-')));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(baseDir, path)), { recursive: true });
    writeFileSync(join(baseDir, path), text);
  };
  try {
    for (const folder of FOLDERS) mkdirSync(join(baseDir, folder));
    for (const source of sources) {
      const { path } = source;
      const isRuled = isCode(source) && !isTest(path) && FOLDERS.includes(path.split('/')[0]!);
      write(path, '');
      if (isRuled) write(path.replace(/\.(?:astro|mdx)$/, '$&.tsx'), withPlainImports(source));
    }
    write('package.json', JSON.stringify({ imports: { '#src/*': './src/*' } }));
    const options = { baseDir, ruleSet, validate: true, tsPreCompilationDeps: true };
    return (await cruise(FOLDERS, { ...options, parser: 'tsc' })).output as ICruiseResult;
  } finally {
    rmSync(baseDir, { recursive: true });
  }
}

function withPlainImports(source: Source): string {
  const isScript = !/\.(?:astro|mdx)$/.test(source.path);
  const code = isScript ? source.text : parse(source).text;
  // `?worker&url` yields only a URL, and loads no code into the page.
  const plain = code.replace(/'[./]+(labs\/[^']+)\?worker&url'/g, "'worker:$1'");
  if (!code.includes('import.meta')) return plain;
  const lines = [plain];
  visit(source, (node) => {
    for (const text of pathsIn(node)) {
      // A glob may exclude a path with a leading '!'.
      const path = text.replace(/^[!/]|^#(?=src\/)/, '');
      const folder = path.startsWith('.') ? posix.dirname(source.path) : '';
      lines.push(`import '${posix.join(folder, path)}';`);
    }
  });
  return lines.join('\n');
}

function pathsIn(node: ts.Node): string[] {
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return [];
  const [first, second] = node.arguments ?? [];
  const callee = node.expression.getText();
  const isUrl = callee === 'URL' && second?.getText() === 'import.meta.url';
  if (first === undefined || (callee !== 'import.meta.glob' && !isUrl)) return [];
  const all = ts.isArrayLiteralExpression(first) ? [...first.elements] : [first];
  return all.filter(ts.isStringLiteralLike).map(({ text }) => text);
}

/**
 * The folders of src/ that depend on themselves through their siblings. dependency-cruiser's own
 * rule misses a cycle that enters a folder through a subfolder.
 */
function findFolderCycles(modules: readonly IModule[]): string[] {
  const imports = new Map<string, Set<string>>();
  for (const { dependencies, source } of modules) {
    for (const { resolved } of dependencies) {
      const [from, to] = siblingsOf(source, resolved);
      if (from?.startsWith('src/') && to) {
        imports.set(from, (imports.get(from) ?? new Set()).add(to));
      }
    }
  }
  return [...imports].flatMap(([folder, direct]) => {
    const reached = new Set(direct);
    for (const one of reached) for (const next of imports.get(one) ?? []) reached.add(next);
    return reached.has(folder)
      ? [`${folder}: imports itself through ${[...direct].join(', ')}`]
      : [];
  });
}

/** The two folders in which the paths part, unless one file's folder contains the other file. */
function siblingsOf(path: string, target: string): string[] {
  const [from = [], to = []] = [path, target].map((one) => posix.dirname(one).split('/'));
  const depth = from.findIndex((name, index) => name !== to[index]);
  if (depth === -1 || depth >= to.length) return [];
  return [from, to].map((names) => names.slice(0, depth + 1).join('/'));
}
