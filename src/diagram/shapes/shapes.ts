/* What a view produces and the renderer draws. Lengths are CSS pixels: drawings aren't scaled. */
import type { Target } from '../target.ts';
import type { Point, Rect, Size } from './geometry.ts';

/**
 * `fault` is something that is down, and `degraded` something that runs but can't do its job.
 * `inactive` is a standby or an empty place, and `off` belongs to a host without power.
 * `unready` is a pod that is up but gets no traffic, and `gone` one that no longer exists.
 * `absent` is the place of a component that hasn't been set up.
 */
export type Tone =
  | 'normal'
  | 'inactive'
  | 'absent'
  | 'leader'
  | 'good'
  | 'pending'
  | 'degraded'
  | 'fault'
  | 'off'
  | 'unready'
  | 'gone';

export type Icon = 'star' | 'cross' | 'warning' | 'pause' | 'restart' | 'clock' | 'check';

export type TextStyle = 'title' | 'name' | 'detail';

/** One line of text. Its rectangle includes the icon. */
export interface Text extends Rect {
  readonly text: string;
  readonly style: TextStyle;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly icon?: Icon | undefined;
  /** Overrides the tone of its box. */
  readonly tone?: Tone | undefined;
}

export interface Box extends Rect {
  readonly id: string;
  /** A `card` contains other boxes. */
  readonly kind: 'card' | 'component' | 'object' | 'pod' | 'plain' | 'meter' | 'note';
  readonly tone: Tone;
  readonly texts: readonly Text[];
  /** Its name and state in full, for screen readers and the tooltip. */
  readonly label: string;
  readonly target?: Target | undefined;
  /** A host that is drawn only as this box, so that a step can still highlight it. */
  readonly host?: string | undefined;
  /** How full a meter is, from 0 to 1. */
  readonly level?: number;
}

export type LineStatus = 'ok' | 'idle' | 'slow' | 'failing' | 'blocked';

export interface Line {
  readonly id: string;
  /**
   * `call`, `peer` and `tunnel` are network connections, and `request` is application traffic.
   * `reference` and `progress` relate API objects: nothing is sent along them.
   */
  readonly kind: 'call' | 'peer' | 'tunnel' | 'request' | 'reference' | 'progress';
  readonly status: LineStatus;
  readonly points: readonly Point[];
  /** False for a line that joins another. */
  readonly hasArrow: boolean;
  readonly label?: string;
  readonly target?: Target;
}

/** The way between two boxes that a trace follows, in either direction. */
export interface Route {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
}

export interface Shapes {
  /** Cards come before what they contain. */
  readonly boxes: readonly Box[];
  readonly lines: readonly Line[];
  readonly routes: readonly Route[];
}

export interface Drawing extends Shapes, Size {}

export function combine(...parts: readonly Partial<Shapes>[]): Shapes {
  return {
    boxes: parts.flatMap(({ boxes = [] }) => boxes),
    lines: parts.flatMap(({ lines = [] }) => lines),
    routes: parts.flatMap(({ routes = [] }) => routes),
  };
}
