/* Tracks the name that the reader hovers over or has tapped, from when a diagram can show it. */
import { computed, effect, signal } from '@preact/signals';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { onSelect } from '../frame/frame.ts';

/** A finger moves the page a little as it taps. */
const SCROLL_TOLERANCE_PX = 24;

const hovered = signal<HTMLElement | null>(null);
/** It stays lit until the reader taps again, scrolls on, presses a key or turns the page. */
export const tappedName = signal<HTMLElement | null>(null);
const name = computed(() => hovered.value ?? tappedName.value);
let tappedAtY = 0;

export const pointed = computed(() => (name.value ? [name.value.dataset['subject']!] : []));

export function pointAtDiagram({ diagram }: LabSession): void {
  pointed.subscribe((subjects) => (diagram.pointed.value = subjects));
}

function nameAt(target: EventTarget | null): HTMLElement | null {
  return target instanceof Element ? target.closest('.q-name') : null;
}

function clear(): void {
  hovered.value = tappedName.value = null;
}

document.addEventListener('pointerover', ({ pointerType, target }) => {
  if (pointerType !== 'touch') hovered.value = nameAt(target);
});
document.addEventListener('pointerout', () => (hovered.value = null));
document.addEventListener('click', ({ target }) => {
  const clicked = nameAt(target);
  tappedName.value = clicked === tappedName.value ? null : clicked;
  tappedAtY = scrollY;
});
document.addEventListener('scroll', () => {
  if (tappedName.value && Math.abs(scrollY - tappedAtY) > SCROLL_TOLERANCE_PX) clear();
});
document.addEventListener('keydown', clear, true);
onSelect.add((move) => move && clear());
effect(() => {
  const element = name.value;
  element?.toggleAttribute('data-pointing', true);
  return () => element?.removeAttribute('data-pointing');
});
