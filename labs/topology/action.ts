/*
 * The notation for doing something to a cluster. A step's solution, a demo's button, an incident's
 * cause and a Markdown lab's code block are all lists of actions, and labs/host/player/ plays them.
 *
 *     [
 *       { path: '/root/shop.yaml', text: manifest },
 *       'kubectl apply -f shop.yaml',
 *       { kind: 'power-off', machine: 'cp-1' },
 *       'sleep 30',
 *       { machine: 'worker-1', command: 'crictl ps' },
 *     ]
 *
 * Pages import this file, so it imports only types.
 */
import type { Fault } from './fault.ts';

/** A string is a shell line for the lab's first terminal, which is usually the workstation's. */
export type Action = string | HostCommand | SavedFile | Fault;

/** A shell line for a host's own terminal, which works without a network. */
export interface HostCommand {
  /** Default: the host of the first terminal */
  readonly machine?: string;
  readonly command: string;
}

/** A file to save, as the Files pane does. */
export interface SavedFile {
  /** Default: the host of the first terminal */
  readonly machine?: string;
  /** Absolute. */
  readonly path: string;
  readonly text: string;
}

export function isFault(action: Action): action is Fault {
  return typeof action === 'object' && 'kind' in action;
}

export function isSavedFile(action: Action): action is SavedFile {
  return typeof action === 'object' && 'path' in action;
}

/** The shell line of an action that has one, whichever host it's for. */
export function commandOf(action: Action): string | undefined {
  if (typeof action === 'string') return action;
  return 'command' in action ? action.command : undefined;
}

export function machineOf(action: Action): string | undefined {
  return typeof action === 'object' && 'machine' in action ? action.machine : undefined;
}

/** The seconds that an action waits, if that's all that it does. */
export function parseWait(action: Action | undefined): number | undefined {
  const line = action === undefined ? undefined : commandOf(action);
  const seconds = /^sleep (\d+(?:\.\d+)?)$/.exec(line ?? '')?.[1];
  return seconds === undefined ? undefined : Number(seconds);
}

/** How a reader would do it from the first terminal. A fault is a button, and so has no line. */
export function asLine(action: Exclude<Action, Fault>): string;
export function asLine(action: Action): string | Fault;
export function asLine(action: Action): string | Fault {
  if (typeof action === 'string' || isFault(action)) return action;

  const onHost = (line: string): string =>
    action.machine === undefined ? line : `ssh ${action.machine} ${quote(line)}`;
  if (!isSavedFile(action)) return onHost(action.command);

  const lines = action.text.replace(/\n$/, '').split('\n');
  let end = 'EOF';
  while (lines.includes(end)) end += '_';
  return [`${onHost(`cat > ${quote(action.path)}`)} <<'${end}'`, ...lines, end].join('\n');
}

function quote(word: string): string {
  return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
