// Splits the tests between `npm test` (quick) and `npm run test:full`. A file is quick unless it is
// named *.full.test.ts or *.full.spec.ts, so no file can be left out of both.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { listFiles } from '../../build/built-site.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** @typedef {'quick' | 'full'} TestSet */

/** Matches Playwright's "project file title tags" for a quick test. The full set inverts it. */
export const quickSpecPattern = String.raw`^\s*chromium (?:.*@smoke|(?!\S+\.full\.spec\.ts))`;

/** @param {string} file  relative to the project root @returns {TestSet} */
export function setOf(file) {
  return file.endsWith('.full.test.ts') ? 'full' : 'quick';
}

/** @param {TestSet} set @returns {string[]} */
export function listNodeTests(set) {
  return ['tests/', 'labs/']
    .flatMap((folder) => listFiles(root, folder))
    .filter((file) => file.endsWith('.test.ts') && setOf(file) === set);
}

/**
 * Playwright loads every spec that it's given, whichever tests then run.
 * @returns {string[]} the specs that may have a quick test
 */
export function listQuickSpecs() {
  return listFiles(root, 'tests/browser/')
    .filter((file) => file.endsWith('.spec.ts'))
    .filter((file) => !file.includes('.full.') || readFileSync(root + file).includes('@smoke'));
}

/**
 * Whether a test reads the built site. The others run while it is being built.
 * @param {string} file @returns {boolean}
 */
export function needsSite(file) {
  return readsSite(readFileSync(root + file, 'utf8'));
}

/** @param {string} code  a test file's text @returns {boolean} */
export function readsSite(code) {
  return /\/(built-site\.mjs|figure-driver\.ts|built-course\.ts)'/.test(code);
}
