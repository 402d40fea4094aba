import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { knownDifferences } from './known-differences.ts';
import { RECORDINGS, type Recording } from './recording.ts';
import { replay } from './replay.ts';

const names = readdirSync(RECORDINGS).map((file) => file.replace(/\.json$/, ''));
// CI replays each kind of recording: components, a topology, Essentials and an incident.
const chosen = sampled(names, {
  ci: ['apiserver', 'etcd', 'stacked', 'essentials-stacked', 'incident-pods-pending'],
  deep: 13,
});

test.each(chosen)('%s has a real cluster’s outcomes, errors and durations', (name) => {
  const recording = JSON.parse(readFileSync(`${RECORDINGS}/${name}.json`, 'utf8')) as Recording;
  const differences = replay(recording);
  const known = Object.keys(knownDifferences[name] ?? {});
  const unexplained = differences.filter(({ key }) => !known.includes(key));
  expect(unexplained.map(({ detail, key }) => `${key}: ${detail}`).join('\n')).toBe('');
  // A difference that has been fixed must leave the list.
  expect(differences.map(({ key }) => key)).toEqual(known);
});
