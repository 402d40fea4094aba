/* The text of a Markdown lab, as plain data that a worker can send to the page. */
import type { Fill, FilledValue } from './markdown-lab.ts';

export type Tag =
  | ('p' | 'blockquote' | 'hr' | 'h2' | 'h3' | 'h4' | 'h5' | 'h6')
  | ('em' | 'strong' | 'del' | 'code' | 'br')
  | ('ul' | 'ol' | 'li')
  | ('table' | 'thead' | 'tbody' | 'tr' | 'th' | 'td');

/** One command in a block, or the comments or sample output next to it. */
export interface CommandPart {
  readonly text: string;
  readonly isCommand: boolean;
  /** Set on every command of a block whose commands differ in their hosts. */
  readonly hosts?: readonly string[];
  readonly mayFail?: boolean;
  readonly fills?: readonly Fill[];
  /** For a manual step, why the lab doesn't run it. */
  readonly manual?: string;
  /** Marks a `sleep` that isn't in the runbook, but stands for the next command's `wait`. */
  readonly isWait?: true;
}

export interface CommandsNode {
  readonly kind: 'commands';
  readonly hosts: readonly string[];
  readonly mayFail: boolean;
  readonly parts: readonly CommandPart[];
  readonly caption: string | undefined;
}

export type TextNode =
  | string
  | {
      readonly kind: 'element';
      readonly tag: Tag;
      readonly children: readonly TextNode[];
      /** What a link to a heading has after its `#`. */
      readonly anchor?: string;
      /** A heading's line in the file. */
      readonly line?: number;
      /** The first number of an ordered list. */
      readonly start?: number;
    }
  /** URLs are as the file has them. The page decides which ones to follow or load. */
  | {
      readonly kind: 'link';
      readonly url: string;
      readonly line: number;
      readonly children: readonly TextNode[];
    }
  | { readonly kind: 'image'; readonly url: string; readonly line: number; readonly alt: string }
  | { readonly kind: 'code'; readonly text: string; readonly caption: string | undefined }
  | {
      readonly kind: 'fold';
      readonly summary: readonly TextNode[];
      readonly isOpen: boolean;
      readonly children: readonly TextNode[];
    }
  | CommandsNode
  | { readonly kind: 'values'; readonly values: readonly FilledValue[] }
  /** Marks where a step begins. */
  | { readonly kind: 'step'; readonly id: string };

export interface PageText {
  readonly body: readonly TextNode[];
  /** What an incident shows once it's resolved. */
  readonly debrief: readonly TextNode[];
}
