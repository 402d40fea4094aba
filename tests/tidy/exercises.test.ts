import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeExerciseTables } from '../../scripts/tables/exercise-tables.mjs';

test.each(Object.entries(makeExerciseTables()))('%s matches exercises/', (path, text) => {
  expect(readFileSync(path, 'utf8'), 'run `npm run exercises`').toBe(text);
});
