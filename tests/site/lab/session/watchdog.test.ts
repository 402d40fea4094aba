import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Watchdog } from '../../../../src/lab/session/watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a lab gets two minutes to download, and then ten seconds for each reply', () => {
  const giveUp = vi.fn<(hasReplied: boolean) => void>();
  const watchdog = new Watchdog(() => undefined, giveUp);
  watchdog.expect();
  vi.advanceTimersByTime(119_000);
  watchdog.reset();
  watchdog.expect();
  vi.advanceTimersByTime(9_000);
  expect(giveUp).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  expect(giveUp.mock.calls).toEqual([[true]]);

  // A restarted lab may have to be downloaded again.
  watchdog.expect();
  vi.advanceTimersByTime(119_000);
  expect(giveUp).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(1_000);
  expect(giveUp.mock.calls).toEqual([[true], [false]]);
});
