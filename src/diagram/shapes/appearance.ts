import type { IconName } from '../icons.ts';
import { targetId, type Target } from '../target.ts';
import type { Rect } from './geometry.ts';
import type { Box, Icon, Text, Tone } from './shapes.ts';
import type { TextVariants } from './text.ts';

/** How something looks, independent of where and how large it's drawn. */
export interface Appearance {
  readonly name: TextVariants;
  /** One line each, most important first. */
  readonly details: readonly TextVariants[];
  readonly tone: Tone;
  /** Goes before the status. */
  readonly icon?: Icon | undefined;
  /** Says what kind of thing this is, if it has no `target` that does. */
  readonly tile?: IconName | undefined;
  /** A short description of the box's purpose, shown if there are no details and enough room. */
  readonly hint?: TextVariants;
  /** It changes every second, so it's drawn but left out of the label, which gets announced. */
  readonly countdown?: TextVariants | undefined;
  readonly quorum?: Quorum | undefined;
  /** Puts the first detail after the name, even if there is room below it. */
  readonly isOneLine?: boolean;
  /** For a status that needs a stronger tone than its frame. `fault` makes it a badge. */
  readonly statusTone?: Tone;
  /** On a card, the first detail is shortened if that makes room for the second. */
  readonly needsBoth?: boolean;
  readonly hidesCause?: boolean;
  /** Replaces the name for screen readers: `etcd on cp-1`. */
  readonly fullName?: string;
  readonly target?: Target | undefined;
}

export interface Quorum {
  readonly members: number;
  readonly available: number;
  readonly needed: number;
}

export function isProblem(tone: Tone | undefined): boolean {
  return tone === 'fault' || tone === 'degraded' || tone === 'unready' || tone === 'gone';
}

export function tileOf({ target, tile }: Appearance): IconName | undefined {
  if (tile || !target) return tile;
  if (target.type === 'component') return target.name;
  if (target.type === 'connection' || target.type === 'requests') return undefined;
  return target.type === 'pods' ? 'pod' : target.type;
}

export function boxWith(
  kind: Box['kind'],
  { x, y, width, height }: Rect,
  appearance: Appearance,
  texts: readonly Text[],
): Box {
  const { details, fullName = appearance.name[0]!, hidesCause, quorum, target, tone } = appearance;
  const facts = details.map(([longest]) => longest!.replaceAll(' · ', ', '));
  const state = [...facts, ...(quorum ? [`needs ${quorum.needed}`] : [])].join(', ');
  const id = target ? targetId(target) : fullName;
  const label = state === '' ? fullName : `${fullName}: ${state}`;
  return { x, y, width, height, id, kind, tone, texts, label, target, hidesCause };
}
