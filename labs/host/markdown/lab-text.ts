import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import type { MarkdownLab, MarkdownStep } from '../../markdown/markdown-lab.ts';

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
      solution: describeSolution(step),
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

/** Only for display, since `MarkdownRun` types the blocks themselves. */
function describeSolution({ blocks, manualSteps = [] }: MarkdownStep): string[] {
  const entries = blocks.flatMap(({ commands, hosts }) => {
    const where = hosts.join() === 'workstation' ? '' : `On ${hosts.join(', ')}: `;
    return commands.map(({ line, text }) => ({ line, text: where + text }));
  });
  for (const { line, reason, text } of manualSteps) {
    const next = entries.findIndex((entry) => entry.line > line);
    const note = `# Manual step, not run: ${text.split('\n')[0]} (${reason})`;
    entries.splice(next === -1 ? entries.length : next, 0, { line, text: note });
  }
  return entries.map(({ text }) => text);
}
