/* What a page learns about an incident. Times are virtual microseconds. */
import type { Cause, Incident, Link, Verdict } from '../../incidents/incident.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { WhyAnswer } from '../../observers/why/why-shape.ts';
import type { ProfileName } from '../../topology/spec.ts';
import type { LevelChange } from './history.ts';

export type { Link, Verdict } from '../../incidents/incident.ts';

/** The details of an incident that can be shown up front, because they don't reveal its cause. */
export interface IncidentSummary extends Pick<
  Incident,
  'title' | 'ticket' | 'difficulty' | 'components'
> {
  readonly id: string;
  /** The slugs of the pages to do first. Essentials is always assumed. */
  readonly assumes: readonly string[];
  readonly profile: ProfileName;
  readonly controlPlaneNodes: number;
  readonly workers: number;
  /** The number of external etcd hosts, or 0 with stacked etcd. */
  readonly etcdHosts: number;
  readonly causeCount: number;
}

/** The answers for one attempt. The page shows each only when the reader asks or succeeds. */
export interface IncidentBrief extends Pick<
  Cause,
  'hints' | 'evidence' | 'explanation' | 'highlight' | 'prevention'
> {
  readonly title: string;
  readonly attempt: string;
  readonly causeNumber: number;
  readonly causeTitle: string;
  /** As commands for the workstation. */
  readonly fix: readonly string[];
  readonly view: NonNullable<Cause['view']>;
  readonly chapter: Link;
  readonly source?: Link;
  /** What looked suspicious but was harmless. */
  readonly distraction?: string;
  readonly pagedUs: number;
}

/** One request sent by the incident's live monitor. */
export interface Sample {
  readonly atUs: number;
  /** The error that the client saw, such as `HTTP 502` or `timed out`. Absent on success. */
  readonly error?: string;
}

export type CheckState =
  | { readonly state: 'idle' }
  /** `message` describes the check's current stage, or explains its verdict. */
  | { readonly state: 'running' | Verdict; readonly message: string };

export interface TimelineEntry {
  readonly atUs: number;
  /** A change that led to the incident, something the monitor saw, or a command of the reader. */
  readonly kind: 'cause' | 'monitor' | 'command';
  /** Text with `code` in backticks, or for a command, the line as typed. */
  readonly text: string;
  /** A short name for the debrief's strips. */
  readonly label?: string;
  readonly host?: string;
  readonly exitCode?: number;
  /** For a command, whose `atUs` is when it was entered. */
  readonly endUs?: number;
}

/** What went wrong between the page and the passed check. */
export interface Setbacks {
  readonly failedChecks: number;
  /** For how long requests failed because of the reader, not the incident or the check. */
  readonly downtimeSeconds: { readonly customers: number; readonly api: number };
  /** Failed requests that the timeline shows, but that don't count as downtime. */
  readonly loneFailures?: number;
}

export interface IncidentStatus {
  /** The latest requests, oldest first, at most `SAMPLES_KEPT` of each kind. */
  readonly customers: readonly Sample[];
  readonly api: readonly Sample[];
  /** How those requests have fared since the monitor started. */
  readonly customerLevels: readonly LevelChange[];
  readonly apiLevels: readonly LevelChange[];
  readonly check: CheckState;
  /** When the check passed, less the time that checks took from generation 3. */
  readonly resolvedUs?: number;
  /** Set together with `resolvedUs`. */
  readonly setbacks?: Setbacks;
  /** For an on-call check, which also reports on an incident that wasn't resolved. */
  readonly setbacksSoFar?: Setbacks;
  /** What the reader has asked for with the `incident` command. */
  readonly hintsShown: number;
  readonly isSolutionShown: boolean;
}

export const SAMPLES_KEPT = 30;

export type IncidentReply =
  /** Sent once, before a replay. `scene` and `why` are from the moment the reader was paged. */
  | {
      readonly type: 'incident-brief';
      readonly brief: IncidentBrief;
      readonly scene: Scene;
      readonly why?: WhyAnswer;
    }
  | { readonly type: 'incident-status'; readonly status: IncidentStatus }
  /**
   * Sent whenever the timeline changes. Entries are oldest first, and stop once the check passes.
   */
  | { readonly type: 'incident-timeline'; readonly timeline: readonly TimelineEntry[] };
