/**
 * Runs a Markdown lab, which labs/markdown/ has read, as an ordinary lesson.
 *
 * The difference is that its checks and solutions are shell commands. `MarkdownRun` performs the
 * setup, runs the checks in the background and types the solutions. `testLab` takes a lab from
 * start to finish for `quorate test`.
 */
import type { Check } from '../../lessons/lesson.ts';
import type { CommandBlock, MarkdownLab } from '../../markdown/index.ts';
import { withFiles } from '../../topology/spec.ts';
import type { Lab } from '../session.ts';
import { MarkdownRun } from './markdown-run.ts';

export function compileLab(file: MarkdownLab): Lab {
  const { closing, files, opening, steps, title, topology } = file;
  const checkOf =
    (id: string): Check =>
    (view) =>
      view.shellCheck?.(id);
  return {
    words: {
      id: 'markdown',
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
        done: 'the check passes.',
      })),
      markdown: { closing },
    },
    // The seed doesn't depend on the text, so editing the file doesn't change generated names.
    seed: topology.name,
    topology: withFiles(topology, files),
    checks: Object.fromEntries(steps.map(({ id }) => [id, checkOf(id)])),
    starts: {},
    startMarkdown: (session, between) => MarkdownRun.start(session, file, between),
  };
}

/** Only for display, since `MarkdownRun` types the blocks themselves. */
function describeCommands({ commands, hosts }: CommandBlock): string[] {
  const where = hosts.join(', ');
  return commands.map(({ text }) => (where === 'workstation' ? text : `On ${where}: ${text}`));
}
