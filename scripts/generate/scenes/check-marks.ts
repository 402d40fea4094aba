import { lessons } from '../../../labs/lessons/index.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { listKeyOutputs } from '../../../src/chapter/article/output/key-outputs.ts';
import type { Scenes } from '../../../src/figures/scenes/scene-file.ts';

/**
 * Reports each step with a mark that its output lacks. A build would too, but minutes later.
 * @param key a lesson's id. The scenes of other keys have no output to mark.
 */
export function checkMarks(
  key: string,
  scenes: Scenes,
  texts: readonly LessonText[] = lessons.map(({ words }) => words),
): string[] {
  const steps = texts.find(({ id }) => id === key)?.steps ?? [];
  return steps.flatMap((step) => {
    try {
      listKeyOutputs(key, step, scenes.get(step.id)?.outputs);
      return [];
    } catch (error) {
      return [(error as Error).message];
    }
  });
}
