import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TerminalFeed } from '../../../../src/lab/session/terminal/terminal-feed.ts';

/** Attaches a screen that draws synchronously, and returns a live list of its writes. */
function drawn(feed: TerminalFeed): string[] {
  const writes: string[] = [];
  feed.attach((text, done) => {
    writes.push(text);
    done();
  });
  return writes;
}

describe("a terminal's output", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('is drawn immediately after an idle period', () => {
    const feed = new TerminalFeed();
    const writes = drawn(feed);
    feed.push('a');
    expect(writes).toEqual(['a']);
    vi.advanceTimersByTime(100);
    feed.push('b');
    expect(writes).toEqual(['a', 'b']);
  });

  it('is batched while more keeps arriving', () => {
    const feed = new TerminalFeed();
    const writes = drawn(feed);
    for (const text of ['a', 'b', 'c', 'd']) feed.push(text);
    expect(writes).toEqual(['a']);
    vi.advanceTimersByTime(20);
    expect(writes).toEqual(['a', 'bcd']);
  });

  it('is buffered until a screen attaches, and while the screen is busy', () => {
    const feed = new TerminalFeed();
    feed.push('early ');
    const writes: string[] = [];
    let finish = (): void => undefined;
    feed.attach((text, done) => {
      writes.push(text);
      finish = done;
    });
    feed.push('b');
    vi.advanceTimersByTime(500);
    expect(writes).toEqual(['early ']);
    finish();
    vi.advanceTimersByTime(20);
    expect(writes).toEqual(['early ', 'b']);
  });
});
