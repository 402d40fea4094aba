// Answers that readers give, right and wrong. Each needs its own cluster, so CI plays only the
// cases whose name ends in `(CI)`, one for each kind of mistake.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { isSelected } from '../selected-lessons.ts';
import { checkResult, parseCases, playCase } from './task-cases.ts';

const FOLDER = 'tests/lessons/tasks/cases';

const cases = readdirSync(FOLDER)
  .flatMap((file) => parseCases(readFileSync(`${FOLDER}/${file}`, 'utf8')))
  .filter(({ lab }) => isSelected(lab));
const selected = sampled(cases, {
  ci: ({ name }) => name.endsWith('(CI)'),
  deep: 37,
  name: ({ lab }) => lab,
});

test.each(selected)('$lab: $name', async (one) => {
  const result = await playCase(one);
  expect(checkResult(one, result)).toBeUndefined();
  if (one.advice === 'nothing') expect(result.advice, 'nothing was tried').toBe('');
  else if (!one.ticks) expect(result.advice, 'a near miss is explained').not.toBe('');
});
