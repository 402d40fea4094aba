/*
 * The draggable dividers between the text and the lab, and between the diagram and the terminals.
 * Each sets a CSS custom property to the size of the pane before it, as a percentage, and is saved
 * in localStorage. TwoColumnContent.astro restores the text width before the first paint.
 */
import { readStoredJson, writeStoredJson } from '../../storage/stored.ts';

export interface Divider {
  readonly label: string;
  /** The axis that the border moves along. */
  readonly axis: 'x' | 'y';
  /** The CSS selector of the pane before the border. */
  readonly part: string;
  readonly property: string;
  readonly key: string;
  /** As a percentage of the pane's parent. */
  readonly min: number;
  readonly max: number;
}

export const textDivider: Divider = {
  label: 'Text width',
  axis: 'x',
  part: '.split-text',
  property: '--q-text-share',
  key: 'quorate:text-share:1',
  min: 25,
  max: 60,
};

export const diagramDivider: Divider = {
  label: 'Diagram height',
  axis: 'y',
  part: '.q-view-stage',
  property: '--q-picture-share',
  key: 'quorate:picture-share:1',
  min: 15,
  max: 75,
};

/** Measures the pane and its parent along the divider's axis, in pixels. */
export function measurePane({ axis, part }: Divider): { paneSize: number; parentSize: number } {
  const element = document.querySelector<HTMLElement>(part);
  const size = axis === 'x' ? 'offsetWidth' : 'offsetHeight';
  return { paneSize: element?.[size] ?? 0, parentSize: element?.parentElement?.[size] || 1 };
}

/** 1 if moving the border right or down enlarges its pane. A side panel is after its border. */
export function directionOf({ part }: Divider): 1 | -1 {
  return document.querySelector(`.has-side-panel > ${part}`) ? -1 : 1;
}

/** Sets the pane's size in percent. Undefined resets it to the default. */
export function resizePane({ max, min, property }: Divider, share: number | undefined): void {
  const { style } = document.documentElement;
  if (share === undefined) style.removeProperty(property);
  else style.setProperty(property, `${Math.min(max, Math.max(min, share)).toFixed(2)}%`);
}

export function savePosition({ key, property }: Divider): void {
  writeStoredJson(key, document.documentElement.style.getPropertyValue(property) || undefined);
}

/** Applies the saved position, if there is one. */
export function restorePosition(border: Divider): void {
  const stored = Number.parseFloat(String(readStoredJson(border.key)));
  if (!Number.isNaN(stored)) resizePane(border, stored);
}
