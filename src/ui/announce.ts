/*
 * The page's one live region. Live regions of their own interrupt and overwrite each other, so
 * whatever changes by itself is announced here. Only a status beside the button that caused it,
 * such as Copy, may be live itself. Say nothing about a page load, a boot or a replay.
 */
import { AnnouncementQueue, type AnnouncementKind } from './announcement-queue.ts';
import { splitCodeSpans } from './code-span.ts';

/** Long enough for a screen reader to get to a message. After that, it's only clutter. */
const KEPT_MS = 30_000;

const queue = new AnnouncementQueue(speak);
let spoken: string | undefined;
let region: HTMLElement | undefined;

/** Backticks mark code, as for `CodeText`, except in a command's output. */
export function announce(message: string, kind: AnnouncementKind, topic?: string): void {
  // A screen reader only follows a region that was there before its text.
  placeRegion();
  const text = kind === 'output' ? message : splitCodeSpans(message).join('');
  queue.add({ text: text.trim(), kind, topic });
}

export function dropClusterNews(): void {
  queue.dropClusterNews();
}

/**
 * Always a new node, so that nothing is overwritten. Messages that are due together share it,
 * because a browser reports simultaneous nodes in any order.
 */
function speak(texts: readonly string[]): void {
  const message = placeRegion().appendChild(document.createElement('div'));
  const text = texts.join('\n');
  // Orca drops a text that equals the one before, however much later it comes.
  message.textContent = spoken = text === spoken ? `${text} ` : text;
  setTimeout(() => message.remove(), KEPT_MS);
}

/** A modal dialog makes the rest of the page inert, so the region follows the reader into it. */
function placeRegion(): HTMLElement {
  region ??= createRegion();
  const parent = document.querySelector('dialog:modal') ?? document.body;
  if (region.parentNode !== parent) {
    region.replaceChildren();
    parent.append(region);
  }
  return region;
}

function createRegion(): HTMLElement {
  const created = document.createElement('div');
  created.className = 'sr-only q-announcer';
  created.setAttribute('aria-live', 'polite');
  // At the end of the page, its text would make the page longer.
  created.style.cssText = 'position: fixed; top: 0; white-space: pre';
  // Left behind a dialog, its old messages would be spoken again when the dialog closes.
  document.addEventListener('focusin', placeRegion);
  document.addEventListener('keydown', ({ key }) => /^\S$/.test(key) && queue.handleTyping(), true);
  return created;
}
