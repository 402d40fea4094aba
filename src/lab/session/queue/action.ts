import type { Prompt } from '../../../../labs/host/protocol/shells.ts';

/** Each completes the sentence "It didn't run, because…". */
export const DROP_REASONS = {
  cleared: 'you cleared the queue',
  interrupted: 'you pressed Ctrl-C',
  undone: 'you selected Undo',
  repeated: 'it was already in the queue',
  full: 'the queue is full',
  'no-host': 'this cluster doesn’t have that host',
  rewound: 'the lab was rewound',
  restarted: 'the lab started over',
  failed: 'the lab has stopped',
  unloaded: 'the lab couldn’t be loaded',
  left: 'the page reloaded or moved on first',
} as const;

export type DropReason = keyof typeof DROP_REASONS;

export type Outcome =
  /** For a command, `next` is the prompt that followed, with its exit status. */
  | { readonly status: 'done'; readonly next?: Prompt }
  /** A command that has started is dropped if its run ends first. */
  | { readonly status: 'dropped'; readonly reason: DropReason; readonly hasStarted: boolean };

export interface ActionListener {
  /** Called just before the action is sent to the lab. */
  readonly onStart?: () => void;
  /** Called exactly once. */
  readonly onEnd?: (outcome: Outcome) => void;
}

/** Something that the reader asked for. */
export type Action = ActionListener &
  (
    | { readonly kind: 'keys'; readonly terminal: string; readonly text: string }
    | {
        readonly kind: 'command';
        readonly terminal: string;
        readonly text: string;
        /** Leaves it at the prompt, for the reader to enter. */
        readonly isDraft?: boolean;
      }
    | {
        /** Needs no terminal: a fault, a skip, a solution or a file save. */
        readonly kind: 'request';
        /** For the reader. Without one, the caller has to tell them if it's dropped. */
        readonly name?: string;
        readonly hosts?: readonly string[];
        /** Makes it wait for the commands that are already waiting. */
        readonly isInOrder?: boolean;
      }
  );
