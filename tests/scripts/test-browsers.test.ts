import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { applicationPaths, findProgram } from '../../scripts/test/browsers/find-program.mjs';
import { checkBrowsers } from '../../scripts/test/browsers/test-browsers.mjs';

beforeEach(() => {
  vi.stubEnv('QUORATE_CHROMIUM', 'no-such-browser');
  vi.stubEnv('QUORATE_FIREFOX', process.execPath);
});
afterEach(() => void vi.unstubAllEnvs());

test.each([undefined, 'false'])('with CI=%s a missing browser is skipped', (value) => {
  vi.stubEnv('CI', value);
  expect(checkBrowsers(['chromium', 'firefox'])).toEqual({
    projects: ['firefox'],
    skipped: [expect.stringMatching(/^the chromium browser tests.*`.* install .*`/)],
    failures: [],
  });
});

test('in CI a missing browser is a failure', () => {
  vi.stubEnv('CI', 'true');
  expect(checkBrowsers(['chromium', 'firefox'])).toMatchObject({
    projects: ['firefox'],
    failures: [expect.stringContaining('No Chrome or Chromium found')],
  });
});

test.each(['mac', 'windows.exe'])('finds an application installed for one user: %s', (name) => {
  const home = mkdtempSync(join(tmpdir(), 'quorate-home-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const folder = join(home, 'Applications');
  mkdirSync(folder);
  vi.stubEnv('HOME', home).stubEnv('USERPROFILE', home).stubEnv('LOCALAPPDATA', folder);
  const paths = applicationPaths({ macOS: 'mac', windows: 'windows.exe' });
  expect(findProgram([], paths)).toBeUndefined();
  writeFileSync(join(folder, name), '');
  expect(findProgram([], paths)).toBe(join(folder, name));
});
