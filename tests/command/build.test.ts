import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findWarnings } from '../../scripts/build/build-warnings.mjs';
import { dist, listFiles } from '../../scripts/build/built-site.mjs';

test.each([
  [{ QUORATE_SITE: 'https://learn.example;x' }, '{}', 'Invalid QUORATE_SITE'],
  [{ QUORATE_BASE: '/k8s;x/' }, '{}', 'Invalid QUORATE_BASE'],
  [{ QUORATE_REPOSITORY: 'us/course' }, '{}', 'invalid QUORATE_REPOSITORY'],
  [{}, '\uFEFF{\r\n  "name": “x”\r\n}', 'invalid JSON on line 2'],
])(
  'a build with the environment %j and the settings %j fails with a one-line error',
  (variables, settings, message) => {
    const team = mkdtempSync(join(tmpdir(), 'quorate-build-'));
    onTestFinished(() => rmSync(team, { recursive: true }));
    writeFileSync(join(team, 'settings.json'), settings);
    const env = { ...process.env, ...variables, QUORATE_TEAM: team };
    const args = ['scripts/build/astro.mjs', 'build', '--outDir', join(team, 'dist')];
    const { status, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
    expect(stderr.trim().split('\n')).toEqual([expect.stringContaining(message)]);
    expect(status).toBe(1);
  },
);

test('the build has .nojekyll', () => {
  expect(existsSync(`${dist}.nojekyll`)).toBe(true);
});

test('every page names a preview image that exists, and nothing sets a referrer policy', () => {
  const read = (file: string): string => readFileSync(dist + file, 'utf8');
  // A policy that hides the site's origin from StackBlitz makes a WebContainer hang.
  expect(read('_headers') + read('nginx.conf')).not.toMatch(/referrer-policy/i);
  const pages = listFiles(dist).filter((file) => file.endsWith('.html'));
  expect(pages).toContain('quorum/index.html');
  for (const page of pages) {
    const html = read(page);
    if (html.includes('http-equiv="refresh"')) continue;
    expect(html.includes('<meta name="referrer"'), page).toBe(false);
    const image = /property="og:image" content="[^"]*\/(previews\/[^"]+)"/.exec(html)?.[1];
    expect(existsSync(dist + image), page).toBe(true);
  }
});

test('the WebContainer program is an asset that is not saved for offline use', () => {
  const files = listFiles(dist, '_astro/');
  const program = files.find((file) => file.includes('container-run-program'));
  const scripts = files.filter((file) => file.endsWith('.js'));
  const loaders = scripts.filter((file) => readFileSync(dist + file).includes(`/${program}`));
  expect(loaders).toHaveLength(1);
  expect(readFileSync(`${dist}offline.json`, 'utf8')).not.toContain(program);
});

test("`npm test` notices build warnings, except for a team's broken links", () => {
  const output = [
    '12:00:00 [build] Complete!',
    '12:00:00 \u001b[33m[WARN]\u001b[39m [vite] Large chunk',
    '12:00:00 [WARN] [quorate:team-links] /team/us/: /wiki/ is a broken link',
  ];
  expect(findWarnings(output.join('\n'))).toEqual(['12:00:00 [WARN] [vite] Large chunk']);
});
