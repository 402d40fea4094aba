import { expect, test } from 'vitest';
import { byDepth } from '../../depth.ts';
import { formatFailure } from '../failure.ts';
import { plans } from './planted-bugs.ts';
import { simulate } from './simulation.ts';

const SEEDS = byDepth({ ci: 1, deep: 3, all: 6 });

test('the cluster recovers by itself after up to 25 minutes without etcd', () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const outcome = simulate({ seed: String(seed), ...plans['long-outage'] });
    const report = formatFailure(outcome, { folder: 'kubernetes', plan: 'long-outage' });
    expect(outcome.violation, report).toBeUndefined();
  }
});
