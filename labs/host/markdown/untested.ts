/* Finds the commands that a test doesn't run, although the procedure depends on them. */
import { findCalls, operandsOf, type Call } from '../../adapt/calls.ts';
import { parseKubectl } from '../../adapt/kubectl.ts';
import { PROMPT } from '../../markdown/commands.ts';
import {
  LabFileError,
  type Command,
  type MarkdownLab,
  type SkipComment,
  type Warning,
} from '../../markdown/markdown-lab.ts';
import { isPromQl } from '../../markdown/promql.ts';
import { quoteCommand } from './failures.ts';

/** Whatever isn't known to be read-only counts as essential. */
const READ_ONLY_PROGRAMS = new Set(
  `cat cd column cut date df dig dmesg du echo egrep exit false free grep head htop iostat
  journalctl jq k9s less ls lsblk lsof netstat nslookup ping printf ps sleep sort ss stern tail
  tcpdump top true uniq uptime vmstat wc`.split(/\s+/),
);
const READ_ONLY_VERBS =
  /^(?:get|describe|logs|top|events|explain|version|wait|port-forward|proxy|rollout status)\b/;
const READ_ONLY_SUBCOMMANDS = [
  /^(?:docker|crictl|nerdctl) (?:ps|logs|images|inspect|info|stats)\b/,
  /^etcd[cu]tl (?:get|watch|endpoint|(?:member|alarm) list|snapshot status)\b/,
  /^(?:systemctl|helm) (?:status|list|is-active)\b/,
];
const SKIP_ADVICE = 'To skip it on purpose, add the line `<!-- skip: REASON -->` to its section.';
/** The reason that the adapter gives for an alternative to the commands that do run. */
const OTHER_TAB = /^The lab follows the “.*” tab instead\.$/;

/**
 * The lines of the manual steps, `skip` blocks and inline commands that may change something,
 * unless their section says that they're skipped on purpose.
 */
export function findUntestedLines(file: MarkdownLab): number[] {
  const { closingBlocks, inlineCommands, manualSteps, skippedLines, steps, visibleText } = file;
  const lines = visibleText.split('\n');
  const run = new Set(closingBlocks.flatMap(({ commands }) => commands.map(({ text }) => text)));
  // Above a check, a solution stands in for these.
  const lastCheckLine = steps.at(-1)?.checks.at(-1)?.line ?? 0;
  const shown = [...skippedLines.map((line) => readSkipped(lines, line)), ...inlineCommands].filter(
    ({ line, text }) => line > lastCheckLine && !file.isIncident && !run.has(text),
  );
  const essential = [...manualSteps.filter(({ reason }) => !OTHER_TAB.test(reason)), ...shown]
    .filter(({ text }) => !isPromQl(text) && !findCalls(text).every(isReadOnly))
    .map(({ line }) => line)
    .filter((line) => findSkipReason(file, line) === undefined);
  return [...new Set(essential)].toSorted((one, other) => one - other);
}

export function findSkipReason(file: MarkdownLab, line: number): string | undefined {
  return listSkipComments(file, line).find(({ reason }) => reason)?.reason;
}

function listSkipComments({ skipComments }: MarkdownLab, line: number): SkipComment[] {
  return skipComments.filter((comment) => comment.line <= line && line <= comment.endLine);
}

/** What the test doesn't run: errors for what the procedure depends on, and notes for the rest. */
export function checkUntested(file: MarkdownLab): { errors: LabFileError[]; notes: Warning[] } {
  const untested = findUntestedLines(file);
  const errors: LabFileError[] = [];
  const notes: Warning[] = [];
  for (const { line, message } of listNotRun(file)) {
    const reason = findSkipReason(file, line);
    const advice = listSkipComments(file, line).at(-1)?.mistake ?? SKIP_ADVICE;
    if (untested.includes(line)) errors.push(new LabFileError(line, `${message} ${advice}`));
    else
      notes.push({ line, message: reason ? `${message} Skipped on purpose: ${reason}` : message });
  }
  return { errors, notes };
}

function listNotRun({ inlineCommands, manualSteps, skippedLines }: MarkdownLab): Warning[] {
  return [
    ...manualSteps.map((step) => ({
      line: step.line,
      message: `${quoteCommand(step)} is a manual step. ${step.reason}`,
    })),
    ...inlineCommands.map((command) => ({
      line: command.line,
      message: `${quoteCommand(command)} is inline code, so it isn’t tested.`,
    })),
    ...skippedLines.map((line) => ({ line, message: 'This `skip` block isn’t tested.' })),
  ].toSorted((one, other) => one.line - other.line);
}

/** @param line the block's opening fence */
function readSkipped(lines: readonly string[], line: number): Command {
  const rest = lines.slice(line).map((one) => one.replace(/^[\s>]*/, ''));
  const end = rest.findIndex((one) => /^(?:```|~~~)/.test(one));
  const code = end === -1 ? rest : rest.slice(0, end);
  const prompted = code.filter((one) => PROMPT.test(one)).map((one) => one.replace(PROMPT, ''));
  return { line, text: (prompted.length > 0 ? prompted : code).join('\n') };
}

function isReadOnly(call: Call): boolean {
  const { args, outputs, program } = call;
  if (outputs.some((path) => path !== '/dev/null')) return false;
  const kubectl = parseKubectl(call);
  if (kubectl) return READ_ONLY_VERBS.test(`${kubectl.verb} ${kubectl.subcommand}`);
  if (program === 'watch') {
    const watched = args.join(' ').replace(/^(?:-\S+ (?:[\d.]+ )?)*/, '');
    return findCalls(watched).every(isReadOnly);
  }
  // What `ssh` runs is a call of its own.
  if (program === '' || program === 'ssh' || READ_ONLY_PROGRAMS.has(program)) return true;
  const words = [program, ...operandsOf(args)].join(' ');
  return READ_ONLY_SUBCOMMANDS.some((pattern) => pattern.test(words));
}
