import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** The files that `npm pack` would include. */
function listPacked(): string[] {
  const npm = process.env['npm_execpath'] ?? '';
  const args = ['pack', '--dry-run', '--json', '--ignore-scripts'];
  const options = { cwd: root, encoding: 'utf8' } as const;
  const { stdout } = /npm-cli\.[cm]?js$/.test(npm)
    ? spawnSync(process.execPath, [npm, ...args], options)
    : spawnSync('npm', args, options);
  const [{ files }] = JSON.parse(stdout) as [{ files: { path: string }[] }];
  return files.map(({ path }) => path);
}

const paths = listPacked();

test('the package contains only the command, the packed site and its documents', () => {
  const others = paths.filter((path) => !/^(command\/|packed\/|docs\/.*\.md$)/.test(path));
  expect(others.sort()).toEqual([
    'CHANGELOG-0.1.md',
    'CHANGELOG.md',
    'LICENSE',
    'NOTICE',
    'README.md',
    'docs/quorum-loss.svg',
    'package.json',
  ]);
  expect(paths).toContain('command/quorate.mjs');
  expect(paths).toContain('command/templates/lab.md');
  expect(paths).toContain('docs/markdown-labs.md');
});

// tests/tidy/manual.test.ts checks the anchors. Name a file that only a clone has as code instead.
test('every link in the packaged documents leads to a file in the package', () => {
  const documents = paths.filter((path) => /^(?:docs\/)?[^/]+\.md$/.test(path));
  const links = documents.flatMap((path) => {
    const code = /^(`{3,}).*?^\1|`[^`\n]*`/gms;
    const prose = readFileSync(root + path, 'utf8').replaceAll(code, '');
    return [...prose.matchAll(/\]\((?!https?:)([^)\s#]+)/g)].map(([, link]) => ({
      path,
      target: posix.join(posix.dirname(path), link!),
    }));
  });
  expect(links).toContainEqual({ path: 'docs/cli.md', target: 'CHANGELOG.md' });
  expect(links.filter(({ target }) => !paths.includes(target))).toEqual([]);
});

test('the package has no runtime dependencies', () => {
  const manifest = JSON.parse(readFileSync(`${root}package.json`, 'utf8')) as object;
  const kinds = ['dependencies', 'optionalDependencies', 'peerDependencies'];
  expect(Object.keys(manifest).filter((key) => kinds.includes(key))).toEqual([]);

  const code = paths.filter((path) => /^command\/.*\.mjs$/.test(path));
  const imports = code.flatMap((path) => {
    const statements = /^(?:import|\} from)\b.*?'([^']+)';$/gm;
    return [...readFileSync(root + path, 'utf8').matchAll(statements)].map((hit) => hit[1] ?? '');
  });
  expect(imports.length).toBeGreaterThan(code.length);
  const foreign = imports.filter((name) => !isBuiltin(name) && !/^\.\/[\w-]+\.mjs$/.test(name));
  expect(foreign).toEqual([]);
});
