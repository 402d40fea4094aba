import type { Action } from '../../../topology/action.ts';
import type { ProfileName } from '../../../topology/spec.ts';
import type { Focus } from './focus.ts';

export type ViewName = 'architecture' | 'workloads' | 'network';

/** The views on the Inside tab. 'rules' is a node's Service rules. */
export type InsideName = 'apiserver' | 'etcd' | 'scheduler' | 'controllers' | 'kubelet' | 'rules';

/** One item of a step's checklist. */
export interface ChecklistTask {
  /** Unique in its step. */
  readonly id?: string;
  /** Plain text, with `code` in backticks. Spell out a command only the first time it's needed. */
  readonly text: string;
  readonly hint: string;
  /** Shown one at a time after `hint`, each giving away more. */
  readonly moreHints?: readonly string[];
  /**
   * What the hint offers to type. `POD` stands for a running pod of the Deployment that the step
   * highlights, or else of `shop`, and `POD_IP` for the IP of one, preferably terminating.
   * `SERVICE_IP` is the cluster IP of the Service with that name.
   */
  readonly command?: string;
  /** Part of the command's output. Tests look for it. */
  readonly prints?: string;
  /** Like `prints`, for a command that's meant to fail. */
  readonly fails?: string;
  /**
   * The parts of the command's output that show the step's point. The article prints the output of
   * each task that has this list, even if it's empty.
   */
  readonly marks?: readonly string[];
  /** Hides the task until the reader gets to it, because it gives a prediction away. */
  readonly isSpoiler?: true;
  /** The prediction is answered here, because later tasks change its result. */
  readonly answersPrediction?: true;
  /** Its end shows the step's point. Default: the task that answers the prediction */
  readonly isKeyMoment?: true;
  /** Plays the path of the reader's command through the cluster, in the diagram. */
  readonly isTraced?: true;
  /** What the hint offers to select: `cp-1/etcd`, `leader/etcd`, `stopped/etcd`, or host names. */
  readonly select?: string;
  /** Replaces the step's `highlight` while this is the current task. */
  readonly highlight?: readonly string[];
  /** For a task that takes time: how far its button skips ahead, once only waiting is left. */
  readonly waitSeconds?: number;
  /** For a task that's done in another lab. *Solve* can't finish a step that has one. */
  readonly link?: { readonly href: string; readonly label: string };
  /** How *Solve* does the task, if that takes more than `command`. */
  readonly solution?: readonly Action[];
  /** Applies only with `?present`. See src/present/README.md. */
  readonly presenting?: Presenting;
}

/** What a room is shown with a task, where a solo reader would have time to look around. */
export interface Presenting {
  /** Replaces a text that tells a solo reader which control to use. */
  readonly text?: string;
  /** Draws a customer's request in the diagram, until the next task and at its key moment. */
  readonly showsCustomer?: true;
  /** The prediction asks about the cluster as the earlier tasks leave it, so it waits for them. */
  readonly followsPrediction?: true;
  /** How long the cluster takes to settle after the task's check has passed. */
  readonly settleSeconds?: number;
  /** A command that shows what the diagram can't. It must change nothing. */
  readonly evidence?: { readonly note: string; readonly command: string };
}

/** A static pod that the reader may blame for a failure. */
export interface Suspect {
  readonly machine: string;
  readonly unit: string;
  /** Whether the page may choose this component as the one that it secretly stops. */
  readonly canFail?: true;
  /** What the reader would have seen if this component had been the one that was down. */
  readonly symptom: string;
}

/**
 * The step of Essentials that has the same experiment. A reader who has passed it is offered to
 * skip the repeat, and finishes the chapter without it. A skipped step is never stored as passed.
 */
export interface Repeat {
  readonly lab: string;
  readonly step: string;
  /**
   * Completes “New here: …”, in a few words, since the note shares the window with the tasks. It
   * appears beside an open prediction, so name what the step looks at, never what happens.
   */
  readonly whatIsNew: string;
  /**
   * The repeat's text, or a later step's, relies on what the reader did in the step before, which
   * setting up the cluster doesn't reproduce. A skip that would end here isn't offered.
   */
  readonly isMidExperiment?: true;
}

/** What the page shows of one step. */
export interface StepText {
  readonly id: string;
  /** A few words, in the imperative. */
  readonly title: string;
  /** What to do and what to watch. Plain text; `code` in backticks. */
  readonly text: string;
  /** In increasing detail: a nudge, the approach, then the command. */
  readonly hints: readonly string[];
  /** What *Solve* plays. */
  readonly solution: readonly Action[];
  /**
   * The step's takeaway, shown after “Done: ”. It must be true however the step was solved: `two of
   * three members still accept a write.`
   */
  readonly done: string;
  /** A checklist, ticked off in order. See ../tasks/. */
  readonly tasks?: readonly ChecklistTask[];
  /** Without one, the step draws the whole cluster. */
  readonly focus?: Focus;
  /** What isn't introduced yet, so that no view shows it. See src/diagram/hide-components.ts. */
  readonly hides?: readonly string[];
  /**
   * In Essentials: the page secretly stops one of these components, and the reader must name it.
   */
  readonly suspects?: readonly Suspect[];
  /** A name that the reader must find. Until they pass, the lab's commentary doesn't mention it. */
  readonly culprit?: string;
  /**
   * Set if the cluster already shows the answer to this step's prediction. A chapter then covers
   * the diagram and the status line until the reader guesses or starts on the tasks.
   */
  readonly isDiagramSpoiler?: true;
  /** Marks *Your turn*: the chapter sets a task and gives no commands. */
  readonly isUnguided?: true;
  /**
   * For a step added after the lab was published: 2 for the first addition, then 3 and so on.
   * Readers who finished an earlier edition stay finished, and see this step marked as new.
   */
  readonly edition?: number;
  /** The view that this step opens. Without one, the view stays as it is. */
  readonly view?: ViewName | InsideName;
  /** The view that shows the step's point at its key moment. Default: `view` */
  readonly keyView?: ViewName | InsideName;
  /** The view to offer once the step has passed and it can't spoil anything. */
  readonly inside?: InsideName;
  /**
   * What the diagram highlights: a host (`worker-1`), a component (`etcd`), both (`cp-2/etcd`), or
   * an object (`Deployment/shop`, `Service/shop`, `PersistentVolumeClaim/data-db-0`).
   */
  readonly highlight?: readonly string[];
  /** A workload for the app's strip to follow, when the step's view has no box to highlight. */
  readonly app?: string;
  /**
   * Shows, on top of the workers, how each API server stage handled the reader's latest request.
   */
  readonly showsApiStages?: true;
}

/** What the page shows of one lesson, without running it. */
export interface LessonText {
  readonly id: string;
  readonly title: string;
  /** One sentence. */
  readonly summary: string;
  readonly minutes: number;
  /** The software installed on the hosts, which decides the worker bundle that the page loads. */
  readonly profile: ProfileName;
  /** The machine whose terminal is shown first. */
  readonly firstTerminal: string;
  readonly steps: readonly StepText[];
  /** Tabs that the chapter's text uses, besides the views that its steps name. */
  readonly tabs?: readonly (ViewName | 'inside' | 'requests')[];
  /** Set if an image pull is meant to fail, so that the page doesn't offer a placeholder image. */
  readonly teachesPullFailure?: true;
  /** The lab applies manifests that are dropped on it, and has an Availability tab. */
  readonly takesManifests?: true;
  /** The name under which completed steps are stored and reported, if it isn't `id`. */
  readonly progressId?: string;
  /** Set if the summary and the steps' text are Markdown. `closing` follows the last step. */
  readonly markdown?: { readonly closing: string };
}

/** `LessonText` for a team's lab, whose id comes from its folder name. */
export type TeamLessonText = Omit<LessonText, 'id'>;
