import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import type { Command, MarkdownLab, MarkdownStep } from '../../markdown/markdown-lab.ts';
import type { Action } from '../../topology/action.ts';

/** A Markdown lab's title and steps, in the form that every lesson has them. */
export function describeLab(file: MarkdownLab): LessonText {
  const { closing, id, isIncident, opening, steps, title, topology } = file;
  return {
    id,
    title,
    summary: formatValues(file) + opening,
    minutes: 0,
    profile: topology.profile,
    firstTerminal: 'workstation',
    steps: steps.map((step) => ({
      id: step.id,
      title: step.title,
      text: step.text,
      hints: step.hints,
      ...(step.focus && { focus: step.focus }),
      solution: listActions(step),
      done: isIncident ? 'the incident is resolved.' : 'the check passes.',
    })),
    markdown: { closing },
  };
}

function formatValues({ values }: MarkdownLab): string {
  if (values.length === 0) return '';
  const rows = values.map(({ lookup, placeholder, value }) => {
    const shown = lookup ? `looked up with ${lookup.command}` : value || '(empty)';
    return `    ${placeholder} → ${shown}`;
  });
  return `Values filled in for this lab:\n\n${rows.join('\n')}\n\n`;
}

/** A manual step becomes a comment, so that the terminal says what was left out. */
export function listActions({
  blocks,
  manualSteps = [],
}: Pick<MarkdownStep, 'blocks' | 'manualSteps'>): Action[] {
  const entries = blocks.flatMap(({ commands, hosts }) => {
    const finished = commands.filter(({ isUnfinished }) => !isUnfinished);
    return hosts.flatMap((host) =>
      finished.map((command) => ({ line: command.line, actions: toActions(command, host) })),
    );
  });
  for (const { line, reason, text } of manualSteps) {
    const next = entries.findIndex((entry) => entry.line > line);
    const note = `# Manual step, not run: ${text.split('\n')[0]} (${reason.replaceAll('\n', ' ')})`;
    entries.splice(next === -1 ? entries.length : next, 0, { line, actions: [note] });
  }
  return entries.flatMap(({ actions }) => actions);
}

function toActions({ text, waitSeconds }: Command, machine: string): Action[] {
  const lines = waitSeconds ? [`sleep ${waitSeconds}`, text] : [text];
  return machine === 'workstation' ? lines : lines.map((command) => ({ machine, command }));
}
