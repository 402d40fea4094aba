// Keeps deploy/ and the hosting docs consistent with the build and the command.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatUsage } from '../../labs/drill/command/options.ts';
import { describeToNginx } from '../../command/nginx.mjs';
import manifest from '../../package.json' with { type: 'json' };

const read = (path: string): string => readFileSync(path, 'utf8');
const findAll = (text: string, pattern: RegExp): string[] =>
  [...new Set([...text.matchAll(pattern)].map((hit) => hit[1] ?? hit[0]))].sort();

test.each([
  ['deploy/github-pages.yml', /path: (\S+)/],
  ['deploy/gitlab-pages.yml', /publish: (\S+)/],
  ['deploy/Dockerfile', /\/course\/(\w+)\/ /],
])('%s uses the real scripts, variables and output directory', (path, published) => {
  const recipe = read(path);
  expect(findAll(recipe, /npm run (\S+)/g)).toEqual(['build']);
  // The recipes have no install step.
  expect(manifest.scripts.build).toMatch(/^node scripts\/run\.mjs --site /);
  expect(manifest.scripts.build + read('astro.config.mjs')).not.toContain('outDir');
  expect(published.exec(recipe)?.[1]).toBe('dist');
  const variables = findAll(read('scripts/build/site-base.mjs'), /process\.env\.(\w+)/g);
  expect(findAll(recipe, /QUORATE_\w+/g)).toEqual(variables);
  const nodeMajor = /node(?:-version)?: ?(\d+)/.exec(recipe)?.[1];
  expect(read('scripts/install/node/package.json')).toMatch(new RegExp(`"\\D?${nodeMajor}\\.`));
});

test('the Dockerfile matches the generated nginx.conf', () => {
  const dockerfile = read('deploy/Dockerfile');
  const [, from = '', to = ''] =
    /sed -i 's\/(.+)\/(.+)\/' dist\/nginx\.conf/.exec(dockerfile) ?? [];
  const config = describeToNginx(new Map(), { base: '/' }).replace(from, to);
  expect(findAll(config, /listen (\d+);/g)).toEqual(findAll(dockerfile, /^EXPOSE (\d+)/gm));
  expect(findAll(config, /alias (\S+);/g)).toEqual(findAll(dockerfile, /dist\/ (\S+)/g));
});

test.each(['docs/hosting.md', 'content/tools/6-hosting.mdx'])('%s names each recipe', (path) => {
  const recipes = findAll(read(path), /deploy\/[\w.-]*\w/g);
  expect(recipes.filter((recipe) => existsSync(recipe))).toHaveLength(3);
  expect(recipes).toHaveLength(3);
});

test('docs/cli.md lists the same options as --help', () => {
  const help = spawnSync(process.execPath, ['command/quorate.mjs', '--help'], { encoding: 'utf8' });
  expect(findAll(read('docs/cli.md'), /^\| `(--[\w-]+)/gm)).toEqual(
    [
      ...new Set([
        ...findAll(help.stdout, /^ {2}(--[\w-]+)/gm),
        ...findAll(formatUsage('drill'), /^ {2}(?:-o, )?(--[\w-]+)/gm),
      ]),
    ].toSorted(),
  );
});
