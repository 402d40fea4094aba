/**
 * Runs a Markdown lab, which labs/markdown/ has read, as an ordinary lesson.
 *
 * The difference is that its checks and solutions are shell commands. `MarkdownRun` performs the
 * setup, runs the checks in the background and types the solutions. `testLab` takes a lab from
 * start to finish for `quorate test`.
 */
import type { Check } from '../../lessons/kit/definition/lesson.ts';
import type { MarkdownLab } from '../../markdown/markdown-lab.ts';
import { withFiles } from '../../topology/spec.ts';
import type { Lab } from '../session.ts';
import { describeLab } from './lab-text.ts';
import { MarkdownRun } from './markdown-run.ts';

export function compileLab(file: MarkdownLab): Lab {
  const { files, steps, topology } = file;
  const checkOf =
    (id: string): Check =>
    (view) =>
      view.shellCheck?.(id);
  return {
    words: describeLab(file),
    // The seed doesn't depend on the text, so editing the file doesn't change generated names.
    seed: topology.name,
    topology: withFiles(topology, files),
    checks: Object.fromEntries(steps.map(({ id }) => [id, checkOf(id)])),
    starts: {},
    startMarkdown: (session, between) => MarkdownRun.start(session, file, between),
  };
}
