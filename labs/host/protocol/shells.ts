/*
 * How a page learns that a terminal can take a command, and that a command has ended. Each message
 * replaces the previous one of its type, so both can be repeated when a lab moves to another host.
 */
import type { SshState } from './ssh.ts';

/** A shell's main prompt. Over ssh, it's the remote shell's. */
export interface Prompt {
  /** Counts up in each terminal, and is the same in every replay. */
  readonly number: number;
  readonly text: string;
  readonly host: string;
  readonly directory: string;
  /** The exit status of the command before it. */
  readonly status: number;
}

export interface FollowedCommand {
  readonly id: number;
  readonly terminal: string;
  /** The number of the prompt that it was typed at. */
  readonly prompt: number;
}

/** Sent after each line that the page enters, with the commands whose end it's waiting for. */
export interface FollowRequest {
  readonly type: 'follow';
  readonly sequence: number;
  readonly commands: readonly FollowedCommand[];
}

export interface ShellsReply {
  readonly type: 'shells';
  /** That of the latest request, so that the page can tell a prompt that it has already used. */
  readonly sequence: number;
  /** By terminal, for those that are at a prompt. A frozen ssh session's prompt doesn't count. */
  readonly prompts: Readonly<Record<string, Prompt>>;
  /** By terminal, for those that are running ssh. */
  readonly ssh?: Readonly<Record<string, SshState>>;
  /** The followed commands that have ended, each with the prompt that came next. */
  readonly ended: readonly { readonly id: number; readonly next: Prompt }[];
}
