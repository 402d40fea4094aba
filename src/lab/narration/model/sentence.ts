import type { ClusterEvent } from '../../../../labs/host/protocol/history.ts';
import type { Scene, WhyQuery } from '../../../../labs/host/protocol/protocol.ts';
import {
  joinSentences,
  type Words,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import type { Place, Problem } from '../../../../labs/observers/account/problems/problem-shape.ts';
import { TO_READER, type Voice } from '../../../../labs/observers/account/voice.ts';
import type { Term } from '../../essentials/terms.ts';
import type { About } from './about.ts';

export interface Sentence extends Words {
  readonly about: About;
  /** A separate fault that it names at its end. */
  readonly second?: Problem;
  /** Set if its words count pods that are still starting. It stays the same while they do. */
  readonly gist?: string;
  /** The host or the component that's lost or broken. */
  readonly place?: Place | undefined;
  /** What _Why?_ explains beside it, if not the cluster and its most important fault. */
  readonly topic?: { readonly name: string; readonly query: WhyQuery } | undefined;
  /** Set if there's nothing to report. */
  readonly isIdle?: boolean;
}

/** Better words for a sentence, from a rule that applies to it. */
export type Refinement = Partial<Pick<Sentence, 'about' | 'lead' | 'rest'>> | undefined;

export interface TimedEvent extends ClusterEvent {
  readonly atUs: number;
}

/** Everything that a sentence depends on. */
export interface Moment {
  readonly scene: Scene;
  /** When the step started. */
  readonly sinceUs?: number;
  /** From the step's start to the scene's time, oldest first. */
  readonly events?: readonly TimedEvent[];
  readonly disclosure?: 'all' | 'symptoms' | 'none';
  /** Whether a text names the culprit of an unsolved step. */
  readonly isSpoiler?: (text: string) => boolean;
  readonly untaught?: readonly Term[];
  /** The lab's first step is still open, and may ask the reader to find etcd's leader. */
  readonly isOpening?: boolean | undefined;
  /** The step's `focus`, unless the whole cluster is drawn. */
  readonly focus?: readonly string[] | undefined;
  /** By default, the sentence addresses the reader. */
  readonly voice?: Voice;
}

export function voiceOf({ voice = TO_READER }: Moment): Voice {
  return voice;
}

/** An event is noticed up to a second late, and a pod's creation time is rounded down. */
export const LAG_US = 2_000_000;

export function news(about: About, lead: string, rest = ''): Sentence {
  return { about, lead, rest, tone: 'good' };
}

/** Another lead may have another subject. */
export function refine(sentence: Sentence, change: NonNullable<Refinement>): Sentence {
  return { ...sentence, ...change, ...(change.lead !== undefined && { topic: undefined }) };
}

export function formatSentence({ lead, rest }: Sentence): string {
  return joinSentences(`${lead}.`, rest);
}

/** Whether any of these texts has a term that the reader hasn't met. */
export function isUntaught({ untaught = [] }: Moment, ...texts: (string | undefined)[]): boolean {
  return untaught.some(({ pattern }) => pattern.test(joinSentences(...texts)));
}

/** Whether a text is about something that the reader hasn't met and doesn't need. */
export function isAside(text: string, untaught: readonly Term[] = []): boolean {
  return untaught.some((term) => term.isAside && term.pattern.test(text));
}

/** A sentence names a component that isn't drawn only if it's the cause. */
export function isDrawn({ focus }: Moment, component: string): boolean {
  return focus?.includes(component) ?? true;
}
