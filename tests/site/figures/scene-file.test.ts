import { expect, test } from 'vitest';
import { applyPatch, createPatch } from '../../../labs/host/protocol/scene-patch.ts';
import { describeChange } from '../../../scripts/generate/scenes/describe-change.ts';
import { formatScenes, parseScenes } from '../../../src/figures/scenes/scene-file.ts';

const fileOf = (scenes: Record<string, unknown>): string =>
  formatScenes(new Map(Object.entries(scenes)));

/** A scene that's too long for one line, as are its pods and its output. */
function sceneOf(statuses: readonly string[], ages: readonly string[]): unknown {
  const pods = statuses.map((status, at) => ({ name: `web-${at}`, status, node: 'worker-1' }));
  const rows = ages.map((age, at) => `web-${at}   1/1     Running   0          ${age}\r\n`);
  return { pods, outputs: [['kubectl get pods', rows.join('')]] };
}

const statuses = Array<string>(8).fill('Running');
const ages = Array<string>(8).fill('9s');
const scene = sceneOf(statuses, ages);

function listChangedLines(before: string, after: string): string[] {
  const earlier = before.split('\n');
  const later = after.split('\n');
  expect(later).toHaveLength(earlier.length);
  return later.filter((line, at) => line !== earlier[at]).map((line) => line.trim());
}

test('scenes are read back as they were', () => {
  const outputs = [
    ['true', ''],
    ['cat <<EOF\nnext:\nEOF', '\r\nnext:\n\u001b[1m“a” \\n\t"b"\r\n\n'],
  ];
  const scenes = new Map([
    ['drain', scene],
    ['2', { outputs, rules: { b: [], a: {} }, leader: null, text: 'long '.repeat(50) }],
    ['3', { rules: { b: [], a: {} }, leader: 'cp-1', text: 'long '.repeat(50) }],
    ['4', { rules: { b: [], a: {} }, leader: null, text: 'long '.repeat(50) }],
    ['your-turn', { outputs: [], absent: undefined, items: [undefined, scene] }],
  ]);
  const read = parseScenes(formatScenes(scenes));
  expect([...read]).toEqual(JSON.parse(JSON.stringify([...scenes])));
});

test('the file is JSON that names its command, and a step holds only what changed', () => {
  const text = fileOf({ drain: scene, adopt: sceneOf(statuses.with(2, 'Pending'), ages) });
  const { generatedBy, scenes } = JSON.parse(text);
  expect(generatedBy).toBe('npm run scenes');
  expect(scenes[1].changes).toEqual({ pods: { 'web-2': { status: 'Pending' } } });
});

test('a demo’s clips are read back as they were, and what they share is stored once', () => {
  const seed = 'stacked-3-2;'.repeat(9);
  const clipOf = (text: string) => ({
    frames: [0, 1].map((atMs) => ({ atMs, patch: { text, off: atMs ? null : [] } })),
    runs: [{ seed }],
    loopMs: 0,
  });
  const figure = { goal: 'Stop etcd', clips: [clipOf('Up'), clipOf('Down')] };
  expect(parseScenes(fileOf({ figure })).get('figure')).toEqual(figure);
  expect(fileOf({ figure }).split(seed)).toHaveLength(2);
});

const podsOf = (names: string) => [...names].map((name) => ({ name, status: 'Running' }));

test.each([
  ['abc', 'abc', {}],
  ['abc', 'ac', { b: null }],
  ['bcde', 'abxde', { c: null, '+0': podsOf('a')[0], '+2': podsOf('x')[0] }],
  ['aab', 'aabb', { '+3': podsOf('b')[0] }],
  ['abc', 'acb', podsOf('acb')],
  ['abc', '', []],
])('the patch from the pods %j to %j is %j', (before, after, patch) => {
  expect(createPatch(podsOf(before), podsOf(after))).toEqual(patch);
  expect(applyPatch(podsOf(before), patch)).toEqual(podsOf(after));
});

test('a changed value or line of output changes one short line', () => {
  const before = fileOf({ drain: scene });
  const changed = sceneOf(statuses.with(2, 'Pending'), ages.with(5, '10s'));
  expect(listChangedLines(before, fileOf({ drain: changed }))).toEqual([
    '{"name":"web-2","status":"Pending","node":"worker-1"},',
    '"web-5   1/1     Running   0          10s\\r",',
  ]);
});

test('a changed scene is described by the first value that differs', () => {
  const voteOf = (...roles: string[]): string =>
    fileOf({ vote: { machines: roles.map((role) => ({ role })) } });
  expect(describeChange(voteOf('leader'), voteOf('leader'))).toBeUndefined();
  expect(describeChange(voteOf('leader'), voteOf('follower'))).toBe(
    'changed, first at vote.machines.0.role: "leader" → "follower"',
  );
  expect(describeChange(voteOf(), voteOf('leader'))).toMatch(/ vote.machines.0: nothing →/);
});

test('a step is listed if its output changed, but not if it’s new or only starts later', () => {
  const step = (atUs: number, age: string): unknown => ({ atUs, outputs: [['date', age]] });
  const before = fileOf({ drain: step(1, '9s'), adopt: step(2, '57s') });
  const after = fileOf({ restart: step(1, '1s'), drain: step(2, '9s'), adopt: step(3, '5s') });
  expect(describeChange(before, after)).toMatch(/Their output changed: adopt$/);
});

test.each([
  ['', 'is new.'],
  [`<<<<<<< HEAD\n${fileOf({ vote: { term: 2 } })}`, 'was damaged or had a merge conflict.'],
  ['{"scenes":[{"name":', 'was damaged or had a merge conflict.'],
  [fileOf({ vote: { votes: 3, term: 2 } }), undefined],
])('a file that had %j: %s', (before, description) => {
  expect(describeChange(before, fileOf({ vote: { term: 2, votes: 3 } }))).toBe(description);
});
