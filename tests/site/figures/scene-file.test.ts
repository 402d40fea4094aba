import { expect, test } from 'vitest';
import { parse as parseYaml } from 'yaml';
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

test('scenes are read back as they were, with their fields in the same order', () => {
  const outputs = [
    ['true', ''],
    ['cat <<EOF\nnext:\nEOF', '\r\nnext:\n\u001b[1m“a” \\n\t"b"\r\n\n'],
  ];
  const scenes = new Map([
    ['drain', scene],
    ['2', { outputs, rules: { b: [], a: {} }, leader: null, text: 'long '.repeat(50) }],
    ['your-turn', { outputs: [], absent: undefined, items: [undefined, scene] }],
  ]);
  const read = parseScenes(formatScenes(scenes));
  expect(JSON.stringify([...read])).toBe(JSON.stringify([...scenes]));
});

test('output with a Unicode line separator doesn’t begin a scene', () => {
  const scenes = new Map([['cat', { outputs: [['cat notes', 'a\u2028next:\u2028b']] }]]);
  expect(parseScenes(formatScenes(scenes))).toEqual(scenes);
});

test('the file is YAML, and only the names that git shows in a hunk are in the first column', () => {
  const text = fileOf({ drain: scene, adopt: scene });
  expect(text.match(/^\S.*/gm)).toEqual(['drain:', 'adopt:']);
  expect(parseYaml(text).adopt.pods[7].name).toBe('web-7');
});

test('a changed value or line of output changes one short line', () => {
  const before = fileOf({ drain: scene, adopt: scene });
  const changed = sceneOf(statuses.with(2, 'Pending'), ages.with(5, '10s'));
  expect(listChangedLines(before, fileOf({ drain: changed, adopt: scene }))).toEqual([
    '{"name":"web-2","status":"Pending","node":"worker-1"},',
    '"web-5   1/1     Running   0          10s\\r",',
  ]);
});

test('a scene’s text doesn’t depend on the scenes around it', () => {
  expect(fileOf({ drain: scene, adopt: scene })).toBe(
    fileOf({ drain: scene }) + fileOf({ adopt: scene }),
  );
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
  ['<<<<<<< HEAD\nvote:\n  {"term":2,"votes":3}\n', 'was damaged or had a merge conflict.'],
  ['vote:\n  {"term":2,', 'was damaged or had a merge conflict.'],
  ['vote:\n  {"votes":3,"term":2}\n', 'has the same values, in another order or layout.'],
])('a file that had %j %s', (before, description) => {
  expect(describeChange(before, fileOf({ vote: { term: 2, votes: 3 } }))).toBe(description);
});
