import { expect, it, vi } from 'vitest';
import { PromptWatcher } from '../../../../src/lab/session/terminal/prompt-watcher.ts';

const PROMPT = '\x1b[?2004hroot@workstation:~# ';
const ENTERED = '\r\n\x1b[?2004l\r';

it('types a command at a prompt, and reports when a queued one is typed', () => {
  const typed: string[] = [];
  const watch = new PromptWatcher((text) => typed.push(text));
  const [first, second] = [vi.fn<() => void>(), vi.fn<() => void>()];
  watch.handleOutput(PROMPT);
  expect(watch.run('sleep 5', first)).toBe(true);
  expect(first).toHaveBeenCalledOnce();

  expect(watch.run('date', second)).toBe(false);
  watch.handleOutput(`sleep 5${ENTERED}`);
  expect(second).not.toHaveBeenCalled();
  watch.handleOutput(PROMPT);
  expect(second).toHaveBeenCalledOnce();
  expect(typed.map((text) => text.slice(2))).toEqual(['sleep 5\r', 'date\r']);
});

it.each([
  ['follows output without a newline', `"code": 403\r\n}${PROMPT}`],
  ['is followed by a background job’s output', `${PROMPT}menu   1      0s\r\n`],
])('types at a prompt that %s', (_, output) => {
  const typed: string[] = [];
  const watch = new PromptWatcher((text) => typed.push(text));
  watch.handleOutput(`${PROMPT}date${ENTERED}${output}`);
  expect(watch.run('date', () => undefined)).toBe(true);
  expect(typed.map((text) => text.slice(2))).toEqual(['date\r']);
});

it('waits at a bash continuation prompt', () => {
  const watch = new PromptWatcher(() => undefined);
  watch.handleOutput(`${PROMPT}for n in 1 2; do${ENTERED}\x1b[?2004h> `);
  expect(watch.run('date', () => undefined)).toBe(false);
});
