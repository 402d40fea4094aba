import { LabFileError, type Command } from '../../markdown/markdown-lab.ts';
import type { LoggedFailure } from '../../shell/bash/failure-log.ts';
import type { Outcome } from '../player/index.ts';

const QUOTED_LENGTH_MAX = 70;
export const NOT_FOUND = 127;
const SSH_FAILED = 255;

/** bash's complaint about an unknown program. A pipeline, or `!`, hides its exit code. */
export function findUnknownProgram(output: string): string | undefined {
  return /^-?bash: (?:line \d+: )?(\S+): command not found$/m.exec(output)?.[1];
}

/** The command that named an unknown resource type, unless it looks for that very error. */
export function findUnknownType(commands: readonly Command[], output: string): string | undefined {
  const type = /^error: the server doesn't have a resource type "(.+)"$/m.exec(output)?.[1];
  if (type === undefined) return undefined;
  return commands.find(({ text }) => text.includes(type) && !text.includes('2>&1'))?.text;
}

/** Starts the complaint of `lab lookup`. */
export const LOOKUP_FAILED = 'lab lookup: ';

/** A command substitution's exit code is lost, so the command around it may still exit with 0. */
export function findFailedLookup(output: string): string | undefined {
  return new RegExp(`${LOOKUP_FAILED}(.*)`).exec(output)?.[1];
}

export function quoteCommand({ text }: Pick<Command, 'text'>): string {
  const shown = text.split('\n')[0]!.slice(0, QUOTED_LENGTH_MAX);
  return `\`${shown}${shown === text ? '' : '…'}\``;
}

export function formatMinutes(minutes: number): string {
  return `${minutes} simulated ${minutes === 1 ? 'minute' : 'minutes'}`;
}

/** Tells a file's author why a command counts as failed. `advice` replaces the general advice. */
export function explainFailure(
  command: Command,
  host: string,
  outcome: Outcome,
  { advice, minutes = 10 }: { advice?: string; minutes?: number } = {},
): string {
  const subject = quoteCommand(command) + (host === 'workstation' ? '' : ` on ${host}`);
  if (command.isUnfinished) {
    return `${subject} is unfinished. ${advice ?? 'Close its quotes, brackets or here-document.'}`;
  }
  if (outcome === 'off') return `${quoteCommand(command)} can’t run: ${host} is powered off.`;
  if (outcome === 'timeout') {
    const cause = /\bkubectl\b.*\b(?:rollout status|wait)\b/.test(command.text)
      ? 'If it needs your own images, make `placeholders on` the first setup command.'
      : 'It may be waiting for input, or for Ctrl-C.';
    return `${subject} was still running after ${formatMinutes(minutes)}. ${advice ?? cause}`;
  }
  const fix = advice ? ` ${advice}` : adviseOn(command, outcome);
  return `${subject} exited with code ${outcome}.${fix}`;
}

export function explainHiddenFailure(
  line: number,
  failure: LoggedFailure,
  output: string,
): LabFileError {
  const places = { pipeline: 'at the end of its pipeline', job: 'before its `&`' };
  const place = failure.within ? places[failure.within] : 'right after it';
  const message =
    `${quoteCommand(failure)} exited with code ${failure.status}, but a later command hid that. ` +
    `If it’s allowed to fail, add \`|| true\` ${place}.`;
  return new LabFileError(line, message, output);
}

function adviseOn({ text }: Command, code: number): string {
  const placeholder = /(?<!<)<[a-z][\w .:/-]*(?<! )>/i.exec(text)?.[0];
  if (placeholder) return ` Replace ${placeholder} with a value.`;
  if (code === NOT_FOUND) return ' That program isn’t installed on this host.';
  if (code === SSH_FAILED && /\b(?:reboot|poweroff|shutdown)\b/.test(text)) {
    return ' The host closed the connection as it went down. Start the block with ```sh fails.';
  }
  return '';
}
