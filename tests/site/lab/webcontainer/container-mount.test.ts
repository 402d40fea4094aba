import type { WebContainer } from '@webcontainer/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { mountFiles } from '../../../../src/lab/webcontainer/mount-files.ts';

type Listener = (error: { message: string }) => void;

function makeContainer(mounted: Promise<void>) {
  const listeners = new Set<Listener>();
  const mount = vi.fn(() => mounted);
  const on = (_: string, listener: Listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return { container: { mount, on } as unknown as WebContainer, listeners, mount };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('mounts the files, and stops listening', async () => {
  const { container, listeners, mount } = makeContainer(Promise.resolve());
  await mountFiles(container, { 'a.mjs': 'text' });
  expect(mount).toHaveBeenCalledWith({ 'a.mjs': { file: { contents: 'text' } } });
  expect(listeners.size).toBe(0);
});

test('fails with the message of an error event', async () => {
  const { container, listeners } = makeContainer(new Promise(() => {}));
  const mounting = mountFiles(container, {});
  for (const listener of listeners) listener({ message: 'Out of memory' });
  await expect(mounting).rejects.toThrow('Out of memory');
});

test('fails if the container never answers', async () => {
  const mounting = mountFiles(makeContainer(new Promise(() => {})).container, {});
  vi.advanceTimersByTime(60_000);
  await expect(mounting).rejects.toThrow('more than a minute');
});
