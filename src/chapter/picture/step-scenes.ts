/* The cluster that each step of a chapter begins with, for its picture until the lab starts. */
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { LessonText, StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { sceneAfter, sceneAtStart } from '../../figures/scenes/scenes.ts';

export interface StepStart {
  readonly step: StepText;
  readonly scene: Scene;
}

/** It's the end of the step before, since a step's own end would give its result away. */
export async function sceneBefore({ id, steps }: LessonText, step: StepText): Promise<Scene> {
  const previous = steps[steps.indexOf(step) - 1];
  if (previous === undefined) return sceneAtStart(id);
  const { outputs: _outputs, ...scene } = await sceneAfter(id, previous.id);
  return scene;
}
