/* Previous runs of a lab: which ones are kept, and how they are stored in the browser. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RecordedInput } from '../../../../../labs/host/protocol/protocol.ts';
import { actionsOf } from '../../../../../src/lab/session/records/actions.ts';
import { Branches } from '../../../../../src/lab/session/records/branches.ts';
import type { LabRecord } from '../../../../../src/lab/session/records/record-format.ts';
import { Storage } from '../../timeline/storage.ts';

let storage: Storage;
beforeEach(() => vi.stubGlobal('localStorage', (storage = new Storage())));
afterEach(() => void vi.unstubAllGlobals());

function typed(atUs: number, text: string, isAtPrompt = true): RecordedInput {
  const input = { type: 'type', terminal: 'workstation', text } as const;
  return { atUs, input, ...(isAtPrompt && { isAtPrompt }) };
}

function way(...lines: string[]): LabRecord {
  const inputs = lines.map((line, at) => typed(at, `${line}\r`));
  const head = { format: 1, build: 'b', stamp: '', count: inputs.length, endUs: 9, passed: [] };
  return { head: head as LabRecord['head'], inputs };
}

/**
 * The stored runs as a new page would load them. Each is identified by the first letter of its last
 * command.
 */
function stored(): string[] {
  return new Branches('quorum').all.value.map(({ inputs }) => actionsOf(inputs).at(-1)!.name[1]!);
}

it('names a command without the answer to the shell’s question before it', () => {
  const inputs = ['\t', '\t', 'nnproc\r'].map((text, at) => typed(at, text));
  expect(actionsOf(inputs)).toMatchObject([{ before: 0, line: 'nproc' }]);
});

describe('previous runs', () => {
  const samples = readdirSync('tests/host/stored').filter((file) => file.startsWith('ways'));

  it.each(samples)('stored in the sample %s can still be read', (file) => {
    const texts = JSON.parse(readFileSync(`tests/host/stored/${file}`, 'utf8')) as object;
    for (const [key, text] of Object.entries(texts)) storage.setItem(key, text as string);
    const [left] = new Branches('quorum').all.value;
    expect(actionsOf(left!.inputs).map(({ name }) => name)).toContain(
      '`etcdctl put way "left since this release"` on workstation',
    );
    expect(left!.head.passed).toEqual(['leader', 'write']);
  });

  it('are all kept, however many there are', () => {
    const ways = new Branches('quorum');
    const results = [...'abcdefg'].map((line) => ways.leave(way(line)));
    expect(results).toEqual(Array(7).fill('kept'));
    expect(stored()).toEqual([...'gfedcba']);
  });

  it('that do not fit wait in memory, and push no older one out of storage', () => {
    const ways = new Branches('quorum');
    for (const line of 'ab') ways.leave(way(line));
    storage.room = storage.getItem('quorate:ways:quorum')!.length;
    expect(ways.leave(way('c'))).toBe('full');
    expect(ways.all.value).toHaveLength(3);
    expect(stored()).toEqual(['b', 'a']);
    storage.room = Infinity;
    ways.save();
    expect(stored()).toEqual(['c', 'b', 'a']);
  });

  it('can be deleted while the storage is too full for the others', () => {
    const ways = new Branches('quorum');
    for (const line of 'ab') ways.leave(way(line));
    storage.room = 1_000;
    ways.leave(way('c'.repeat(1_000)));
    ways.delete([way('a')]);
    expect(stored()).toEqual(['b']);
    expect(ways.all.value).toHaveLength(2);
  });

  it('that one tab deleted are not stored again by another', () => {
    const one = new Branches('quorum');
    for (const line of 'ab') one.leave(way(line));
    const other = new Branches('quorum');
    one.delete([way('a')]);
    other.leave(way('c'));
    expect(stored()).toEqual(['c', 'b']);
  });

  it('stored by a newer version of the site are not overwritten', () => {
    const newer = '{"format":3,"paths":"elsewhere"}';
    storage.setItem('quorate:ways:quorum', newer);
    expect(new Branches('quorum').leave(way('a'))).toBe('full');
    expect(storage.getItem('quorate:ways:quorum')).toBe(newer);
  });

  it('exclude duplicates and runs that the current one contains', () => {
    const ways = new Branches('quorum');
    ways.leave(way('a', 'b'));
    expect(ways.leave(way('a'), way())).toBe('kept');
    expect(ways.leave(way('a', 'c'), way('a'))).toBe('kept');
    expect(stored()).toEqual(['c', 'b']);
    expect(ways.leave(way('a'), way('a', 'b'))).toBe('within');
    expect(stored()).toEqual(['c']);
  });

  it('are merged across tabs', () => {
    const [one, other] = [new Branches('quorum'), new Branches('quorum')];
    one.leave(way('a'));
    other.leave(way('b'));
    expect(stored()).toEqual(['b', 'a']);
  });
});

describe('an action in the timeline', () => {
  const namesOf = (...inputs: RecordedInput[]): string[] =>
    actionsOf(inputs).map(({ name }) => name);

  it('is named after the typed command, with line editing applied', () => {
    const keys = [...'hostx\x7fname\r'].map((key, at) => typed(at, key));
    expect(namesOf(...keys)).toEqual(['`hostname` on workstation']);
    expect(
      namesOf(typed(1, 'etcdctl put cou\t'), typed(2, ' blue\r'), typed(3, '\x1b[A\r')),
    ).toEqual(Array(2).fill('`etcdctl put cou… blue` on workstation'));
    expect(
      namesOf(typed(1, 'rm -rf\x03'), typed(2, '\r'), typed(3, 'ls\x1b[D\x1b[D/bin/\r')),
    ).toEqual(['`/bin/ls` on workstation']);
  });

  it('is not created for input typed into a running program', () => {
    expect(namesOf(typed(1, 'nano a\r'), typed(2, 'b\r', false))).toEqual([
      '`nano a` on workstation',
    ]);
  });

  it('rewinds to before the first keystroke of its line', () => {
    const inputs = [typed(1, 'ls\r'), typed(4, 'e'), typed(5, 'cho\t'), typed(9, '\r')];
    expect(actionsOf(inputs).at(-1)).toMatchObject({ before: 1, atUs: 4 });
  });
});

it('keeps the run that a failed restore was about to take', () => {
  const branches = new Branches('quorum');
  branches.leave(way('a'));
  const undo = branches.backUp();
  storage.room = 0;
  branches.leave(way('b long command'), way('a'));
  undo();
  storage.room = Infinity;
  branches.save();
  expect(stored().toSorted()).toEqual(['a', 'b']);
});
