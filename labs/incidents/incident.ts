/*
 * The shape of an incident. It's data: text for the reader, and actions for the lab to play.
 * In text, `code` goes in backticks. docs/incidents.md explains how the parts are used.
 */
import type { Expectation } from '../lessons/kit/definition/expectation.ts';
import type { Action } from '../topology/action.ts';
import type { Fault } from '../topology/fault.ts';
import type { TopologySpec } from '../topology/spec.ts';

export type { Action, Expectation };

export const difficulties = ['easy', 'medium', 'hard'] as const;

export const components = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'load balancer',
  'kubelet',
  'container runtime',
  'kube-proxy',
  'CoreDNS',
  'workloads',
] as const;

/** How many requests of one kind fail. */
export type Impact = 'none' | 'some' | 'all';

/**
 * How a check ends:
 * - `failed`: the cluster doesn't work yet
 * - `refused`: it works, but through a harmful shortcut
 * - `relapsed`: it worked until the repaired component was restarted
 */
export type Verdict = 'passed' | 'failed' | 'refused' | 'relapsed';

export interface Link {
  readonly title: string;
  /** An `https:` URL, or a page of this site such as `/kubelet/`. */
  readonly url: string;
}

/** Something that happens before the reader is paged. */
export type Change = Action | NotedAction;

interface NotedAction {
  readonly run: Action;
  /** The entry in the debrief's timeline. */
  readonly note?: string;
}

export function splitChange(change: Change): NotedAction {
  const isNoted = typeof change === 'object' && change !== null && 'run' in change;
  return isNoted ? change : { run: change };
}

/** One command on the shortest path from the ticket to the cause. */
export interface Evidence {
  readonly run: string;
  /** Text that the command's output must contain. */
  readonly shows: string;
  /** What the reader should conclude. */
  readonly note: string;
}

/** A harmful way to make the symptom go away. The check refuses the fix if `when` exits with 0. */
export interface Shortcut {
  readonly when: string;
  /** Why it's harmful, and what to undo. */
  readonly reason: string;
}

/** Restarts what was repaired, to show that the fix lasts. */
export interface Restart {
  /** The progress message during the restart, such as `Rebooting worker-1`. */
  readonly title: string;
  /**
   * The steps, in order. An expectation is tested only once, and later steps run even if it fails.
   */
  readonly run: readonly (Action | Expectation)[];
}

export interface WrongFix {
  readonly run: readonly Action[];
  readonly verdict: Exclude<Verdict, 'passed'>;
  /** Text that the verdict's message must contain, such as part of a shortcut's `reason`. */
  readonly says?: string;
  /** The generation to test it on, if only saved attempts from an earlier one get this verdict. */
  readonly clusterGeneration?: number;
}

/** One possible root cause. `{host}` in any of its strings is replaced with one of `hosts`. */
export interface Cause {
  readonly id: string;
  /** Names the cause in the debrief. */
  readonly title: string;
  /** The hosts it can affect. The attempt code picks one. */
  readonly hosts?: readonly string[];
  readonly inject: readonly Change[];
  /**
   * Set this if a real fix can leave the configuration that `inject` changed as it is, such as by
   * finishing an upgrade. Only the course's incidents otherwise refuse that as a workaround.
   */
  readonly canChangeStay?: boolean;
  /** How long after the last change the reader is paged. Default: 90 */
  readonly pageAfterSeconds?: number;
  /** The requests that fail when the reader is paged. */
  readonly impact: { readonly customers: Impact; readonly api: Impact };
  /** The requests whose failures can get worse by themselves, so that the reader isn't blamed. */
  readonly intermittent?: readonly ('customers' | 'api')[];
  /** Where to look, what to look for, and what's wrong. */
  readonly hints: readonly [string, string, string];
  readonly evidence: readonly Evidence[];
  /** How the change led to the symptom. A blank line separates paragraphs. */
  readonly explanation: string;
  /** The diagram in the debrief. Default view: `architecture` */
  readonly view?: 'architecture' | 'workloads' | 'network';
  /** A host, a component, both (`cp-1/etcd`), or an object such as `Deployment/shop`. */
  readonly highlight: readonly string[];
  /** The reference fix. *Show the solution* gives it as commands, so it can't have a fault. */
  readonly fix: readonly Exclude<Action, Fault>[];
  readonly restart?: Restart;
  /** Checked in addition to the incident's expectations. */
  readonly expectations?: readonly Expectation[];
  readonly shortcuts?: readonly Shortcut[];
  readonly prevention: string;
  /** Replaces the incident's `chapter` link for this cause. */
  readonly chapter?: Link;
  readonly source?: Link;
  /** For tests: attempts that the check must reject, and other fixes that it must accept. */
  readonly wrongFixes: readonly WrongFix[];
  readonly otherFixes?: readonly (readonly Action[])[];
}

/** Extends an incident for new attempts, while earlier attempt codes keep their cluster. */
export interface Addition {
  /** Applies to codes that were made when the incident had at least this many causes. */
  readonly fromCauseCount: number;
  /** Runs after the incident's `setup`. */
  readonly setup?: readonly Action[];
  /** Runs after each cause's `inject`. */
  readonly inject?: readonly Change[];
  readonly expectations?: readonly Expectation[];
}

export interface Incident {
  /** The symptom, as the person who reports it sees it. */
  readonly title: string;
  /**
   * The report that the reader receives. All causes share it, so it must be true of each of them. A
   * blank line separates paragraphs.
   */
  readonly ticket: string;
  /**
   * What the ticket complains about, as subjects of *Why?*, such as `deployment/shop` or
   * `namespace/preview`. The debrief explains the first that was unhealthy at the page.
   */
  readonly symptom?: readonly string[];
  readonly difficulty: (typeof difficulties)[number];
  /** The components that its causes involve. The incident list filters by these. */
  readonly components: readonly (typeof components)[number][];
  /**
   * The slugs of the pages to do first, such as `scheduler` or `team/our-cluster`. The site shows
   * them before the incident starts, so cover every cause without singling one out. They also
   * decide when it recommends the incident, and which commands it suggests.
   */
  readonly assumes?: readonly string[];
  /** Default: one control plane node and two workers. CoreDNS and the shop are always added. */
  readonly topology?: TopologySpec;
  /**
   * Fixes the cluster's versions, add-ons and behavior: see labs/cluster/kernel/generations.ts.
   * Saved attempts keep the one that they had. Default: the latest
   */
  readonly clusterGeneration?: number;
  /**
   * If the incident names Kubernetes versions: the latest one that it assumes, such as `v1.36.3`.
   * An attempt then gets those of its own generation.
   */
  readonly writtenFor?: string;
  /** Actions that finish setting up the healthy cluster, after the shop is deployed. */
  readonly setup?: readonly Action[];
  /** The kubeconfig on the workstation for the monitor's API requests. Default: the admin's */
  readonly apiKubeconfig?: string;
  /**
   * A line that makes controllers retry at once. The check runs it first, and then doesn't wait for
   * back-offs. Use it if one controller's retry can only succeed after another's.
   */
  readonly retry?: string;
  /** What a fixed cluster does, besides those in standard-checks.ts. Describe the symptom only. */
  readonly expectations?: readonly Expectation[];
  readonly shortcuts?: readonly Shortcut[];
  /**
   * `chapter` is the page that teaches the topic. `source` is a public account of such a failure.
   */
  readonly chapter: Link;
  readonly source?: Link;
  /** Shared links refer to a cause by its position, so add new causes only at the end. */
  readonly causes: readonly Cause[];
  /** What came with appended causes, and would change a saved attempt's outcome. */
  readonly additions?: readonly Addition[];
}

/** An incident whose ID comes from its file name: `node-not-ready`, or `team/our-outage`. */
export interface NamedIncident extends Incident {
  readonly id: string;
}

/** One attempt at an incident: its cause, with `{host}` filled in. */
export interface Scenario {
  readonly incident: NamedIncident;
  readonly cause: Cause;
  /** The position of `cause` in the incident's `causes`, counted from 1. */
  readonly causeNumber: number;
  readonly attempt: string;
  /** True in an on-call check. */
  readonly isHelpOff?: boolean;
}
