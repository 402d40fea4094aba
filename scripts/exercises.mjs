// `npm run exercises` copies exercises/ into the tables that labs start from. Run it after editing
// a file there. Labs can't read the project's files, because they run in a browser.
import { mkdirSync, writeFileSync } from 'node:fs';
import { makeExerciseTables } from './tables/exercise-tables.mjs';

for (const [path, text] of Object.entries(makeExerciseTables())) {
  const file = new URL(`../${path}`, import.meta.url);
  mkdirSync(new URL('.', file), { recursive: true });
  writeFileSync(file, text);
  console.log(`Wrote ${path}`);
}
