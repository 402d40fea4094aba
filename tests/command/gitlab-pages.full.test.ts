// Runs what the GitLab Pages recipe does after the build, and weighs what it would publish.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { dist, listFiles } from '../../scripts/build/built-site.mjs';
import { checkSite } from '../../scripts/check/sizes.ts';

/** A self-managed GitLab's default limit is 100 MiB, and a team's own pages need room too. */
const SITE_LIMIT_MIB = 75;

test('the site fits a self-managed GitLab', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-gitlab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const site = join(folder, 'dist/');
  cpSync(dist, site, { recursive: true });
  const recipe = parse(readFileSync('deploy/gitlab-pages.yml', 'utf8'));
  const script: string[] = recipe['publish-course'].script;
  const afterBuild = script.slice(script.indexOf('npm run build') + 1);
  execFileSync('sh', ['-ec', afterBuild.join('\n')], { cwd: folder });

  expect(listFiles(site)).toContain('index.html.gz');
  const { isOver, text } = checkSite(site, SITE_LIMIT_MIB);
  expect(isOver, text).toBe(false);
}, 180_000);
