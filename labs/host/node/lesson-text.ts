/* Formats a lesson's text for a terminal. Markdown is printed as it is, since it's readable. */
import type { LessonText, StepText } from '../../lessons/kit/definition/steps.ts';
import { commandOf, machineOf } from '../../topology/action.ts';
import type { WhyAnswer } from '../protocol/protocol.ts';
import { formatCauses, formatMechanism } from '../reporter/why-text.ts';

export function formatOpening({ markdown, steps, summary, title }: LessonText): string {
  const help = steps.length > 0 ? 'get a hint, check or solve a step, ' : '';
  const controls = `Press Ctrl-] to ${help}power hosts on or off, skip time, or quit.`;
  const parts = markdown ? [highlight(title), summary, controls] : [title, summary, controls];
  return `${parts.filter((part) => part !== '').join(markdown ? '\n\n' : '\n')}\n\n`;
}

/** The step at `index`, or the lesson's ending if there is none. */
export function formatStep({ markdown, steps }: LessonText, index: number): string {
  const step = steps[index];
  const heading = step
    ? `Step ${index + 1} of ${steps.length}: ${step.title}`
    : 'All steps are done.';
  if (!markdown) return `${highlight(step ? `${heading}. ${step.text}` : heading)}\n`;
  const text = step?.text ?? markdown.closing;
  return `\n${highlight(heading)}\n\n${text && `${text}\n\n`}`;
}

/** After the last hint, it starts again from the first. */
export function formatHint(step: StepText | undefined, shownBefore: number): string {
  if (step === undefined) return '  There is no step left.\n';
  const { hints } = step;
  if (hints.length === 0) return '  This step has no hints.\n';
  const index = shownBefore % hints.length;
  return `  Hint ${index + 1} of ${hints.length}: ${hints[index]}\n`;
}

/** A Markdown lab's solution can run in other hosts' terminals, which the reader can't see. */
export function formatSolution({ markdown, steps }: LessonText, id: string): string {
  const solution = (markdown && steps.find((step) => step.id === id)?.solution) ?? [];
  const lines = solution.map((action) => {
    const machine = machineOf(action);
    return `  ${machine === undefined ? '' : `On ${machine}: `}${commandOf(action)}\n`;
  });
  return lines.join('');
}

/** Why `why` would spoil the current step, if it would. */
export function findWhyRefusal(step: StepText | undefined): string | undefined {
  const isPuzzle = step?.isUnguided ?? step?.suspects ?? step?.culprit;
  return isPuzzle
    ? '  This step is yours to work out. Try `hint`, or ask again after it.\n'
    : undefined;
}

/** It leaves out causes that are still being checked, which `formatCheckedCauses` adds. */
export function formatAnswer(answer: WhyAnswer): string {
  const { check, links, question } = answer;
  const heading = links.length > 0 ? [question] : [];
  const rest = check?.state === 'running' ? [check.text] : formatCauses(answer);
  return indent([...heading, ...formatMechanism(answer), ...rest]);
}

export function formatCheckedCauses(answer: WhyAnswer): string {
  return indent(formatCauses(answer));
}

/** An answer quotes names and logs, which mustn't be able to send escape sequences. */
function indent(lines: readonly string[]): string {
  return lines.map((line) => `  ${line.replace(/\p{Cc}/gu, ' ')}\n`).join('');
}

function highlight(text: string): string {
  return `\u001b[7m ${text.replaceAll('`', '')} \u001b[0m`;
}
