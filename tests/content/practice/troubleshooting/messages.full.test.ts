import { test } from 'vitest';
import { problems } from '../../../../content/practice/troubleshooting/index.ts';
import { expectMessage, storeFor, openLab } from './reproduce.ts';

test.each(problems)('the lab for $id shows the message on the page', async (problem) => {
  expectMessage(await openLab(storeFor(problem)), problem);
});
