import { test } from 'vitest';
import { problems } from '../../../../content/practice/troubleshooting/index.ts';
import { sampled } from '../../../sampling.ts';
import { expectMessage, storeFor, openLab } from './reproduce.ts';

/** One from each section of the page. problems.test.ts opens one about nodes. */
const IN_CI = [
  'crash-loop-back-off',
  'disruption-budget',
  'dns-timeout',
  'certificate-expired',
  'webhook-unreachable',
  'database-space-exceeded',
];
const chosen = sampled(problems, { ci: IN_CI, deep: 20, name: ({ id }) => id });

test.each(chosen)('the lab for $id shows the message on the page', async (problem) => {
  expectMessage(await openLab(storeFor(problem)), problem);
});
