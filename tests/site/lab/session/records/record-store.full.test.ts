/*
 * Saving a lab in the browser. Every later release must read the saved data, unreadable data is
 * never overwritten, and the reader gets a message when saving stops.
 */
import { readFileSync, readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { LabReply, RecordedInput } from '../../../../../labs/host/protocol/protocol.ts';
import { saveAnswer, readAnswers } from '../../../../../src/questions/answers.ts';
import { isPending } from '../../../../../src/questions/pending-predictions.ts';
import { wasRevealed } from '../../../../../src/questions/revealed-predictions.ts';
import { readProgress } from '../../../../../src/progress/passed-steps.ts';
import { parseRecord } from '../../../../../src/lab/session/records/record-format.ts';
import { Drafts } from '../../../../../src/lab/files/drafts.ts';
import { RecordStore } from '../../../../../src/lab/session/records/record-store.ts';
import { LabHarness } from '../../../../host/lab-harness.ts';

const KEY = 'quorate:record:quorum';

/** A fake localStorage with a quota of `room` characters. */
class Storage {
  readonly texts = new Map<string, string>();
  room = Number.MAX_SAFE_INTEGER;
  /** Characters written since a test last reset this. */
  written = 0;

  getItem(key: string): string | null {
    return this.texts.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    const others = [...this.texts].filter(([other]) => other !== key);
    const length = others.reduce((sum, [, { length: one }]) => sum + one, text.length);
    if (length > this.room) throw new Error('QuotaExceededError');
    this.written += text.length;
    this.texts.set(key, text);
  }

  removeItem(key: string): void {
    this.texts.delete(key);
  }
}

let storage: Storage;
beforeEach(() => vi.stubGlobal('localStorage', (storage = new Storage())));
afterEach(() => void vi.unstubAllGlobals());

function typed(atUs: number, text: string): RecordedInput {
  return { atUs, input: { type: 'type', terminal: 'workstation', text }, isAtPrompt: true };
}

/** The reply in which a lab reports new inputs. */
function recorded(since: number, ...record: RecordedInput[]): LabReply {
  const endUs = record.at(-1)!.atUs;
  const solving = { lines: [] } as never;
  return {
    type: 'recorded',
    since,
    record,
    endUs,
    seed: 's',
    passed: ['a'],
    solving,
    traceHash: '',
  };
}

function open(build = 'one') {
  const keeper = new RecordStore('quorum', build);
  return { keeper, request: keeper.open() };
}

const lines = (count: number): RecordedInput[] =>
  Array.from({ length: count }, (_, at) => typed(at + 1, `echo ${at}\r`));

describe('a lab saved in the browser', () => {
  it('reopens with the same inputs and clock', () => {
    const { keeper, request } = open();
    expect(request).toEqual({ type: 'open', lesson: 'quorum', passed: [] });
    const record = lines(150);
    for (const [at, one] of record.entries()) keeper.handleReply(recorded(at, one));
    keeper.handleReply(recorded(149, typed(200, 'echo 149 and more\r')));
    keeper.handleReply({
      type: 'clock',
      clock: { nowUs: 5_000, speed: 1, isBusy: false, isAsleep: false },
    });
    keeper.leave();
    expect(open().request).toMatchObject({
      seed: 's',
      passed: ['a'],
      replay: {
        record: [...record.slice(0, 149), typed(200, 'echo 149 and more\r')],
        endUs: 5_000,
        isOfOtherBuild: false,
      },
    });
  });

  it('rewrites only one storage chunk per keystroke, however long the record is', () => {
    const { keeper } = open();
    keeper.handleReply(recorded(0, ...lines(5_000)));
    storage.written = 0;
    keeper.handleReply(recorded(5_000, typed(6_000, 'l')));
    keeper.handleReply(recorded(5_000, typed(6_001, 'ls')));
    expect(storage.written).toBeLessThan(4_000);
    expect(open().request.replay?.record).toHaveLength(5_001);
  });

  it('warns when another build replays it, and is unchanged until the next input', () => {
    open().keeper.handleReply(recorded(0, ...lines(3)));
    const before = new Map(storage.texts);
    const { keeper, request } = open('two');
    expect(request.replay?.isOfOtherBuild).toBe(true);
    keeper.handleReply({ type: 'replayed', replacements: [], isUnmigrated: true });
    expect(keeper.note.value).toContain('details may differ');
    keeper.handleReply({ type: 'boot', state: 'ready' });
    keeper.handleReply(recorded(0, typed(7, 'a'), typed(8, 'b'), typed(9, 'c')));
    keeper.leave();
    expect(storage.texts).toEqual(before);
    keeper.handleReply(recorded(3, typed(10, 'd')));
    expect(open('two').request.replay).toMatchObject({
      isOfOtherBuild: false,
      record: [{ atUs: 7 }, {}, {}, {}],
    });
  });

  it('goes back to before the action that the reader chose, and names it', () => {
    const { keeper } = open();
    keeper.handleReply(recorded(0, typed(1, 'a\r'), typed(2, 'kubectl apply -f x\rls\r')));
    keeper.cutBefore(keeper.listPlayed().at(-1)!, true);
    const { keeper: next, request } = open();
    expect(request.replay).toMatchObject({ record: [{ atUs: 1 }], endUs: 2 });
    expect(next.note.value).toContain('before `kubectl apply -f x` on workstation');
  });

  it('offers only what a failed replay reached, and keeps a run that has no copy stored', () => {
    open().keeper.handleReply(recorded(0, ...lines(9)));
    const before = new Map(storage.texts);
    const { keeper } = open();
    keeper.handleReply({ type: 'replaying', inputs: 4, nowUs: 4, endUs: 9 });
    keeper.cutBefore(keeper.listPlayed().at(-1)!, false);
    expect(keeper.open().replay?.record).toHaveLength(3);
    expect(keeper.note.value).toContain('`echo 3`');
    expect(storage.texts).toEqual(before);
  });

  it('resumes a step’s setup, but only on the build that began it', () => {
    const solving = { step: 'a', isSetup: true, isStarted: false, lines: [], tries: [] };
    open().keeper.handleReply({ ...recorded(0, typed(1, 'sleep 10\r')), solving } as LabReply);
    expect(open().request.replay?.solving).toEqual(solving);
    expect(open('two').request.replay).not.toHaveProperty('solving');
  });

  it('returns to the first step on Start over, but keeps the chapter’s progress', () => {
    storage.setItem('quorate:progress:1:quorum', '["a"]');
    const { keeper, request } = open();
    expect(request.passed).toEqual(['a']);
    keeper.handleReply(recorded(0, ...lines(100)));
    keeper.startOver();
    for (const { request: again } of [open(), { request: keeper.open() }]) {
      expect(again).toMatchObject({ passed: [] });
      expect(again.replay).toBeUndefined();
    }
    expect(readProgress('quorum')).toEqual(['a']);
    expect([...storage.texts.keys()]).toEqual([
      'quorate:progress:1:quorum',
      KEY,
      'quorate:reopened-steps:1:quorum',
    ]);
  });

  it('belongs to the first tab that writes, and warns in the other', () => {
    open().keeper.handleReply(recorded(0, typed(1, 'a\r')));
    const [one, two] = [open().keeper, open().keeper];
    two.handleReply(recorded(1, typed(2, 'two\r')));
    one.handleReply(recorded(1, typed(3, 'one\r')));
    expect(one.note.value).toContain('another tab');
    expect(one.note.value).toContain('under “Previous runs”');
    expect(two.note.value).toBe('');
    expect(open().request.replay?.record.at(-1)?.atUs).toBe(2);
  });

  it('stops saving with a message when storage is full, and still opens', () => {
    const { keeper } = open();
    keeper.handleReply(recorded(0, ...lines(60)));
    storage.room = 1 + [...storage.texts.values()].join('').length;
    for (const at of [60, 61, 62]) keeper.handleReply(recorded(at, typed(100 + at, 'more\r')));
    expect(keeper.note.value).toContain('storage is full');
    storage.room = Number.MAX_SAFE_INTEGER;
    expect(open().request.replay?.record).toHaveLength(60);
  });

  it('saves everything since a failed save, once there is room again', () => {
    const { keeper } = open();
    keeper.handleReply(recorded(0, ...lines(60)));
    storage.room = 0;
    for (const at of [60, 61]) keeper.handleReply(recorded(at, typed(100 + at, 'more\r')));
    storage.room = Number.MAX_SAFE_INTEGER;
    keeper.handleReply(recorded(62, typed(200, 'last\r')));
    expect([keeper.note.value, keeper.isSaving]).toEqual(['', true]);
    expect(open().request.replay?.record).toHaveLength(63);
  });

  it('stops saving at the limit of 10,000 inputs', () => {
    const { keeper } = open();
    keeper.handleReply(recorded(0, ...lines(10_000)));
    expect(keeper.note.value).toContain('limit of 10,000 saved inputs at 00:00.0');
    keeper.handleReply({
      type: 'clock',
      clock: { nowUs: 1e9, speed: 1, isBusy: false, isAsleep: false },
    });
    keeper.leave();
    expect(open().request.replay).toMatchObject({ endUs: 10_000 });
    expect(keeper.record?.inputs).toHaveLength(10_000);
    expect(keeper.record?.head.endUs).toBe(10_000);
  });
});

/** Loads a sample of what an earlier release stored. */
function restore(file: string): void {
  const texts = JSON.parse(readFileSync(`tests/host/stored/${file}`, 'utf8')) as object;
  for (const [key, text] of Object.entries(texts)) storage.setItem(key, text as string);
}

const samples = readdirSync('tests/host/stored');

describe('the storage format', () => {
  it('restores completed steps from progress that has no record', async () => {
    restore('progress-1.json');
    const harness = new LabHarness();
    await harness.open(open().request);
    harness.pass(500);
    const states = harness
      .all('steps')
      .at(-1)!
      .steps.map(({ state }) => state);
    expect(states.slice(0, 4)).toEqual(['passed', 'passed', 'passed', 'current']);
  });

  it.each(samples.filter((file) => file.startsWith('record')))(
    'can still open the sample %s',
    async (file) => {
      restore(file);
      const { request } = open();
      const harness = new LabHarness();
      await harness.open(request);
      harness.pass(2_000);
      expect(harness.output()).toContain('kept since this release');
      expect(harness.all('steps').at(-1)?.steps[0]?.state).toBe('passed');
    },
  );

  it('restores unsaved edits', () => {
    restore('drafts-1.json');
    vi.stubGlobal('sessionStorage', storage);
    expect(new Drafts('quorum').all.value).toMatchObject([{ text: 'a: 2\n', base: 'a: 1\n' }]);
  });

  it('remembers which predictions still wait for their experiment', () => {
    restore('pending-predictions-1.json');
    vi.stubGlobal('location', { pathname: '/quorum/' });
    expect([isPending('choice-how-many'), isPending('choice-who')]).toEqual([true, false]);
  });

  it('remembers which predictions were revealed without a guess', () => {
    restore('revealed-predictions-1.json');
    vi.stubGlobal('location', { pathname: '/quorum/' });
    expect([wasRevealed('choice-how-many'), wasRevealed('choice-who')]).toEqual([true, false]);
  });

  it('restores the answers to a page’s questions', () => {
    restore('answers-1.json');
    vi.stubGlobal('location', { pathname: '/quorum/' });
    expect(readAnswers('choice-how-many')).toEqual(['Two', 'Three']);
    saveAnswer('choice-how-many', 'One');
    saveAnswer('choice-who', 'The leader');
    expect(readAnswers('choice-how-many')).toEqual(['Two', 'One']);
    expect(readAnswers('choice-who')).toEqual(['The leader']);
  });

  it('that is damaged or newer opens a fresh lab with a message, and is kept', () => {
    open().keeper.handleReply(recorded(0, ...lines(130)));
    const whole = new Map(storage.texts);
    const keys = [...whole.keys()];
    const damage = fc.record({
      key: fc.constantFrom(...keys),
      at: fc.nat(),
      text: fc.oneof(fc.constant(''), fc.string(), fc.json()),
      cutsOff: fc.boolean(),
    });
    fc.assert(
      fc.property(damage, ({ at, cutsOff, key, text }) => {
        storage.texts.clear();
        for (const [one, value] of whole) storage.setItem(one, value);
        const value = whole.get(key)!;
        const place = at % value.length;
        storage.setItem(key, value.slice(0, place) + text + (cutsOff ? '' : value.slice(place)));
        const damaged = new Map(storage.texts);
        const { keeper, request } = open();
        if (request.replay !== undefined) return;
        expect(request).toMatchObject({ type: 'open', lesson: 'quorum' });
        expect(keeper.note.value).toMatch(
          /^(This lab’s saved data|This lab was saved by a newer).*Start over/,
        );
        keeper.handleReply(recorded(0, typed(1, 'a\r')));
        keeper.leave();
        expect(storage.texts).toEqual(damaged);
        keeper.startOver();
        keeper.handleReply(recorded(0, typed(1, 'a\r')));
        expect(open().request.replay?.record).toHaveLength(1);
      }),
    );
  });

  it('reports a newer format version', () => {
    const read = (key: string) => (key === KEY ? '{"format":8,"inputs":"elsewhere"}' : undefined);
    expect(parseRecord('quorum', read)).toBe('This lab was saved by a newer version of the site.');
  });
});
