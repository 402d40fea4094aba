import type { LessonText } from '../../lessons/steps.ts';
import type { CommandBlock, MarkdownLab } from '../../markdown/markdown-lab.ts';

/** A Markdown lab's title and steps, in the form that every lesson has them. */
export function describeLab(file: MarkdownLab): LessonText {
  const { closing, id, isIncident, opening, steps, title, topology } = file;
  return {
    id,
    title,
    summary: opening,
    minutes: 0,
    profile: topology.profile,
    firstTerminal: 'workstation',
    steps: steps.map((step) => ({
      id: step.id,
      title: step.title,
      text: step.text,
      hints: step.hints,
      solution: step.blocks.flatMap(describeCommands),
      done: isIncident ? 'the incident is resolved.' : 'the check passes.',
    })),
    markdown: { closing },
  };
}

/** Only for display, since `MarkdownRun` types the blocks themselves. */
function describeCommands({ commands, hosts }: CommandBlock): string[] {
  const where = hosts.join(', ');
  return commands.map(({ text }) => (where === 'workstation' ? text : `On ${where}: ${text}`));
}
