/* How a presentation ends, and what it keeps for a reload or for the browser's Back. */
import { effect } from '@preact/signals';
import { listKeys, readStoredText } from '../storage/stored.ts';
import type { Place, Presentation } from './presentation.ts';

/** It's in the tab's history entry, because a presentation leaves nothing in storage. */
interface Kept {
  readonly presentedPlace?: Place;
  /** A playground's scratch storage, as JSON. ScratchStorage.astro reads it. */
  readonly presentedStorage?: string;
}

const KEEP_CLUSTER_MS = 500;

const readKept = (): Kept => (history.state as Kept | null) ?? {};

function keep(kept: Kept): void {
  try {
    history.replaceState({ ...readKept(), ...kept }, '');
  } catch {
    // Browsers limit the size and the rate. The entry then has what was kept before.
  }
}

/**
 * Returns to the place that was kept, if `isHere` accepts it, and keeps each new one.
 *
 * @returns a function that stops keeping them
 */
export function keepPlace(
  presentation: Presentation,
  isHere: (place: Place) => boolean,
): () => void {
  const { presentedPlace: place } = readKept();
  if (place && isHere(place)) void presentation.resume(place);
  return effect(() => {
    if (presentation.pending.value === 0) keep({ presentedPlace: presentation.place.value });
  });
}

/** A playground has no steps to replay, so its place is its cluster. */
export function keepCluster(): void {
  const update = (): void => {
    const entries = listKeys().map((key) => [key, readStoredText(key)]);
    const presentedStorage = JSON.stringify(Object.fromEntries(entries));
    if (presentedStorage !== readKept().presentedStorage) keep({ presentedStorage });
  };
  setInterval(update, KEEP_CLUSTER_MS);
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, update, true);
}

/** The same page and step, for reading. */
export function exitUrl(): string {
  const url = new URL(location.href);
  url.searchParams.delete('present');
  // A step's link would open a lab of its own.
  const page = url.hash.startsWith('#step-') ? document.getElementById(url.hash.slice(1)) : null;
  url.hash = page?.querySelector('h2')?.id ?? url.hash;
  return url.href;
}

export function setFullScreen(isOn: boolean): void {
  if (!document.fullscreenEnabled || isOn === Boolean(document.fullscreenElement)) return;
  const change = isOn ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  change.catch(() => undefined);
}
