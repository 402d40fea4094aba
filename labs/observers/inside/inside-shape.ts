/* What the Inside views draw. Each is a diagram, and frames that step through how it came about. */
import type { Fault } from '../../topology/fault.ts';

export type InsideView = Story['view'];

export interface InsideQuery {
  readonly view: InsideView;
  /** Limits the kubelet's and the rules' views to one node. */
  readonly host?: string;
  /** One of the story's `subjects`. */
  readonly subject?: string;
  /** False if the reader hasn't met Services yet, which leaves out their controller. */
  readonly hasServices?: boolean;
}

/** A command or a fault. */
export type Action = { readonly atUs: number } & (
  { readonly command: string; readonly host: string } | { readonly fault: Fault }
);

/** What a member does, or what happens to it, in one frame of etcd's story. */
export type RaftEvent =
  | 'fault'
  | 'proposal'
  | 'append'
  | 'receive'
  | 'store'
  | 'overwrite'
  | 'confirm'
  | 'commit'
  | 'apply'
  | 'timeout'
  | 'campaign'
  | 'vote'
  | 'elected'
  | 'step-down'
  | 'deposed'
  | 'follow';

export interface Frame {
  readonly event?: RaftEvent;
  /** Missing if the frame shows the present. */
  readonly atUs?: number;
  /** One sentence, with `code` in backticks. The last frame's sums up the story. */
  readonly text: string;
  /** Shown instead while a step is open, if `text` says more than the reader has seen. */
  readonly guardedText?: string;
  readonly isBad?: boolean;
  /** How much of the diagram has happened. Each view counts in its own way. */
  readonly at: number;
}

interface Told<View, InsideDiagram> {
  readonly view: View;
  /** Missing if the reader hasn't done anything that involved this component. */
  readonly action?: Action | undefined;
  /** What else the view could show, such as the action's other pods. The shown one is included. */
  readonly subjects: readonly string[];
  readonly subject?: string;
  readonly diagram?: InsideDiagram;
  /** Never empty. */
  readonly frames: readonly Frame[];
}

export type Story = EtcdStory | SchedulerStory | ControllersStory | KubeletStory | RulesStory;

/** A frame's `at` is an index into the diagram's `moments`. */
export type EtcdStory = Told<'etcd', RaftDiagram>;

export interface RaftDiagram {
  readonly moments: readonly RaftMoment[];
}

export interface RaftMoment {
  /** Single entries, and the runs of other entries around them. */
  readonly columns: readonly LogColumn[];
  readonly members: readonly MemberRow[];
  /** The message that has just arrived. `from` is missing for a client's request. */
  readonly message?: { readonly from?: string; readonly to: string; readonly label: string };
  /** The copies on disk of the entry that the story is about. */
  readonly copies?: { readonly count: number; readonly isCommitted: boolean };
  readonly voters: number;
  /** The most running voters that can reach each other. */
  readonly available: number;
  readonly needed: number;
}

export interface LogColumn {
  readonly from: number;
  readonly to: number;
  readonly isEntry: boolean;
  readonly isSubject?: boolean;
}

export type MemberStatus = 'running' | 'stopped' | 'exited' | 'off';

export interface MemberRow {
  readonly host: string;
  readonly status: MemberStatus;
  readonly role: 'leader' | 'follower' | 'pre-candidate' | 'candidate' | 'learner';
  readonly term: number;
  readonly committed: number;
  /** The hosts that it's partitioned from. */
  readonly cut: readonly string[];
  /** Whom it voted for in this term, if the story has an election. */
  readonly vote?: string;
  /** What it was when the story began, if that explains its state: `was the leader`. */
  readonly past?: string;
  /** One for each column. */
  readonly cells: readonly LogCell[];
}

export interface LogCell {
  /** 'writing' is in memory only, and 'stored' is on disk but not known to be committed. */
  readonly state: 'absent' | 'writing' | 'stored' | 'committed';
  readonly term?: number;
  /** What the entry does. For a run of entries that the member has only some of, its last index. */
  readonly label?: string;
  /** It holds the reader's write. */
  readonly isOwn?: boolean;
  /** The entry that this one overwrote. */
  readonly replaced?: { readonly label: string; readonly term: number };
}

/** A frame's `at` counts the filters that have run, then the scoring, choice and binding. */
export type SchedulerStory = Told<'scheduler', CycleDiagram>;

export interface CycleDiagram {
  /** What the pod asks for: `requests 500m CPU`. */
  readonly needs: string;
  readonly filters: readonly { readonly label: string; readonly plugins: string }[];
  readonly scorers: readonly { readonly label: string; readonly plugin: string }[];
  readonly nodes: readonly NodeRow[];
  /** Nodes that are left out of a large cluster's diagram. */
  readonly omitted: number;
  /** Set while no scheduler is at work: the pods that wait for one. */
  readonly waiting?: readonly string[];
  readonly lease: LeaseDiagram;
}

export interface NodeRow {
  readonly name: string;
  /** One for each filter. Filters stop at a node's first rejection. */
  readonly verdicts: readonly { readonly state: Verdict; readonly detail?: string }[];
  /** Weighted points, one for each scorer. Missing if the node wasn't scored. */
  readonly points?: readonly number[];
  readonly outcome?: 'bound' | 'chosen' | 'nominated';
  readonly victims?: readonly { readonly name: string; readonly priority: number }[];
}

export type Verdict = 'passed' | 'rejected' | 'unreached';

/** The instances of the scheduler or the controller manager. */
export type LeaseDiagram = readonly {
  readonly host: string;
  readonly state: 'leader' | 'standby' | 'down';
  readonly detail: string;
}[];

/** A frame's `at` counts four stages for each row. It's 0 while the Lease changes hands. */
export type ControllersStory = Told<'controllers', ReconcileDiagram>;

export interface ReconcileDiagram {
  readonly lease: LeaseDiagram;
  /** Set if the Lease changed hands in this story. */
  readonly takeover?: { readonly from: string; readonly to: string; readonly waitedUs: number };
  readonly rows: readonly ReconcileRow[];
  /** The index of the row that the conclusion is about. */
  readonly focus?: number;
  readonly omitted: number;
}

export interface ReconcileRow {
  readonly controller: string;
  /** What woke it, as in `Pod deleted`, and the object's name. */
  readonly event: readonly [what: string, name: string];
  readonly key: string;
  readonly comparison?: readonly [what: string, desired: number | string, actual: number | string];
  readonly writes: readonly {
    readonly text: string;
    readonly result: string;
    readonly isBad: boolean;
  }[];
  /** The difference exists, but no controller is running to notice it. */
  readonly isUnattended?: true;
}

/** A frame's `at` is a time. */
export type KubeletStory = Told<'kubelet', PodTimeline>;

export interface PodTimeline {
  readonly node: string;
  readonly fromUs: number;
  readonly toUs: number;
  readonly lanes: readonly Lane[];
}

export interface Lane {
  readonly kind: 'container' | 'probe' | 'api' | 'heartbeat';
  readonly label: string;
  readonly spans: readonly Span[];
  readonly marks: readonly { readonly atUs: number; readonly isGood: boolean }[];
}

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
  readonly label: string;
  /** For when the span is too narrow for its label. */
  readonly short?: string;
  readonly tone: 'good' | 'busy' | 'waiting' | 'bad';
}

/** A frame's `at` counts the stages that the packet has passed. */
export type RulesStory = Told<'rules', RulesDiagram>;

export interface RulesDiagram {
  readonly node: string;
  readonly stages: readonly RuleStage[];
  /** How old the node's rules were, and the state of the kube-proxy that wrote them. */
  readonly ageUs: number;
  readonly proxy: 'running' | 'frozen' | 'not running';
  /** Ready endpoints that the rules don't have. */
  readonly missing: readonly string[];
}

export interface RuleStage {
  /** The chain, or what else the stage is. */
  readonly name: string;
  /** The alternatives. Most stages have one. */
  readonly boxes: readonly RuleBox[];
  /** The rule as `iptables-save` prints it. */
  readonly line?: string | undefined;
}

export interface RuleBox {
  readonly title: string;
  readonly detail: string;
  readonly tone?: 'good' | 'bad' | undefined;
  /** An endpoint that this connection didn't go to. */
  readonly isUnused?: boolean;
}
