import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { formatFailure } from '../failure.ts';
import { plans } from './planted-bugs.ts';
import { simulate } from './simulation.ts';

test('the cluster recovers by itself after up to 25 minutes without etcd', () => {
  for (const seed of sampled(6, { ci: 1, deep: 1 })) {
    const outcome = simulate({ seed: String(seed), ...plans['long-outage'] });
    const report = formatFailure(outcome, { folder: 'kubernetes', plan: 'long-outage' });
    expect(outcome.violation, report).toBeUndefined();
  }
});
