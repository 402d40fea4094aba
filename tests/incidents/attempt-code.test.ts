import { expect, test } from 'vitest';
import { scenarioOf } from '../../labs/host/incident/incident-lab.ts';
import { chooseIncident } from '../../labs/host/node/incidents.ts';
import {
  causeNumberOf,
  hostIndexOf,
  isAttemptCode,
  makeAttemptCode,
} from '../../labs/host/protocol/attempt.ts';
import { findIncident } from '../../labs/incidents/index.ts';

const incident = findIncident('node-not-ready')!;

/** A seeded random number generator, so that the tests' counts never vary. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

test('an attempt code always maps to the same cause and host', () => {
  const codes = ['3k7f2q', '300000', '4zzzzz', '2abcde', '100003'];
  expect(codes.map((code) => `${causeNumberOf(code)}/${hostIndexOf(code, 2)}`).join(' ')).toBe(
    '3/1 1/0 2/0 2/1 1/1',
  );
});

test('a code keeps its cause when the incident gains causes', () => {
  const code = `${incident.causes.length}k7f2q`;
  const grown = { ...incident, causes: [...incident.causes, ...incident.causes] };
  expect(scenarioOf(grown, code).causeNumber).toBe(scenarioOf(incident, code).causeNumber);
});

test('new codes reach every cause on every host about equally often', () => {
  const random = randomFrom(1);
  const codes = Array.from({ length: 1_600 }, () => makeAttemptCode(4, random));
  const groups = Map.groupBy(codes, (code) => `${causeNumberOf(code)}/${hostIndexOf(code, 2)}`);
  expect(groups.size).toBe(8);
  for (const { length } of groups.values()) expect(length).toBeGreaterThan(150);
});

test('a new code avoids causes that the reader has resolved, until none are left', () => {
  const random = randomFrom(2);
  const causes = (avoid: number[]) =>
    new Set(Array.from({ length: 40 }, () => causeNumberOf(makeAttemptCode(3, random, avoid))));
  expect(causes([1, 3])).toEqual(new Set([2]));
  expect(causes([1, 2, 3])).toEqual(new Set([1, 2, 3]));
});

test.each(['', '3k7f2', '3k7f2qq', '0k7f2q', '4k7f2q', '3K7F2Q', '3k7f2/'])(
  '%j is not a valid code for an incident with three causes',
  (code) => expect(isAttemptCode(code, 3)).toBe(false),
);

test('the command line completes a partial incident name, and explains a wrong one', () => {
  const choose = (name: string): string => {
    const chosen = chooseIncident(name, 'quorate lab');
    return typeof chosen === 'string' ? chosen : chosen.words.id;
  };
  expect(choose('incident')).toMatch(/^incident\/[\w/-]+\/\w{6}$/);
  expect(choose('incident/node-not-ready')).toMatch(/^incident\/node-not-ready\/\w{6}$/);
  expect(choose('incident/node-not-ready/100003')).toBe('incident/node-not-ready/100003');
  expect(choose('incident/node')).toMatch(/no incident named 'node'[^]*incident\/node-not-ready/);
  expect(choose('incident/node-not-ready/12')).toMatch(/^'12' isn't an attempt code/);
});
