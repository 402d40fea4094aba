import type { LessonText } from '../../labs/lessons/steps.ts';
import type { LabOutline } from './outline.ts';

export function outlineLab({ id, steps }: LessonText): LabOutline {
  const added = steps.flatMap((step) => (step.edition ? [[step.id, step.edition] as const] : []));
  return {
    id,
    guided: steps.filter((step) => !step.isUnguided).map((step) => step.id),
    unguided: steps.filter((step) => step.isUnguided).map((step) => step.id),
    editions: Object.fromEntries(added),
  };
}
