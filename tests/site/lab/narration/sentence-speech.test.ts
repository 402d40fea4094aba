import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Sentence } from '../../../../src/lab/narration/model/sentence.ts';
import {
  REPEAT_SETTLE_MS,
  SentenceSpeech,
  SETTLE_MS,
} from '../../../../src/lab/narration/sentence-speech.ts';

const well: Sentence = {
  about: { kind: 'healthy' },
  lead: 'All is well',
  rest: '',
  tone: 'good',
  isIdle: true,
};
const down: Sentence = {
  about: { kind: 'api', impact: 'outage', api: { level: 'down' } },
  lead: 'The API is down',
  rest: '',
  tone: 'bad',
};
let heard: string[];
let speech: SentenceSpeech;

function show(sentence: Sentence | undefined, forMs = SETTLE_MS, lookBackUs?: number): void {
  speech.update(sentence, lookBackUs);
  vi.advanceTimersByTime(forMs);
}

beforeEach(() => {
  vi.useFakeTimers();
  heard = [];
  speech = new SentenceSpeech((text) => heard.push(text));
  speech.reset(well);
});
afterEach(() => void vi.useRealTimers());

test('a state that keeps coming back is spoken once, and again when it lasts', () => {
  for (const one of [down, down, well, down, well, down]) show(one);
  expect(heard).toEqual(['The API is down.', 'All is well.']);
  show(down, REPEAT_SETTLE_MS);
  speech.handleAction();
  show(well);
  expect(heard.slice(2)).toEqual(['The API is down.', 'All is well.']);
});

test('a sentence that passes, is hidden or is undone isn’t spoken', () => {
  for (const next of [well, undefined]) {
    show(down, SETTLE_MS - 1);
    show(next);
  }
  show(down, SETTLE_MS - 1);
  speech.reset(down);
  show(down);
  expect(heard).toEqual([]);
});

test('pods aren’t counted aloud, and a new step’s calm is no news', () => {
  for (const ready of [1, 2, 3, 4])
    show({
      ...down,
      lead: `${ready} of 4 replicas`,
      tone: 'good',
      ...(ready < 4 && { gist: 'some' }),
    });
  show(well);
  expect(heard).toEqual(['1 of 4 replicas.', '4 of 4 replicas.']);
});

test('the past is spoken only once the handle rests', () => {
  for (const atUs of [1, 2, 3]) show(down, SETTLE_MS - 1, atUs);
  expect(heard).toEqual([]);
  show(down, 1, 3);
  expect(heard).toEqual(['The API is down.']);
});

test.each([
  ['not repeated', SETTLE_MS, 'The API is down.'],
  ['still spoken', 1, 'The API is down: etcd is off.'],
])('a state is %s when a guess reveals its cause after %i ms', (_, afterMs, text) => {
  const explained = { ...down, lead: 'The API is down: etcd is off' };
  show(down, afterMs);
  speech.reword(explained);
  show(explained);
  expect(heard).toEqual([text]);
});
