import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { listFiles } from '../site/built-site.mjs';

const folder = fileURLToPath(new URL('../../exercises/', import.meta.url));

/** Which files of exercises/ each lesson's workstation starts with. */
const lessons = {
  'write-scheduler': /\bkube\.ts$|scheduler/,
  'write-operator': /\bkube\.ts$|operator|website|queue|drill/,
};

/**
 * The text of each generated file, by its path in the project.
 * @returns {Record<string, string>}
 */
export function makeExerciseTables() {
  const paths = listFiles(folder, '').sort();
  const tables = Object.entries(lessons).map(([lesson, pattern]) => [
    `labs/lessons/${lesson}/exercise-table.ts`,
    formatTable(paths.filter((path) => pattern.test(path))),
  ]);
  return Object.fromEntries(tables);
}

/** @param {string[]} paths */
function formatTable(paths) {
  const rows = paths.map((path) => {
    const text = readFileSync(folder + path, 'utf8').replaceAll('\r\n', '\n');
    return `  '${path}': \`${text.replace(/[\\`]|\$\{/g, '\\$&')}\`,\n`;
  });
  return (
    '// Generated from exercises/ by `npm run exercises`. Edit the files there.\n' +
    `export const exerciseFiles: Readonly<Record<string, string>> = {\n${rows.join('')}};\n`
  );
}
