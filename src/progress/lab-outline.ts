import type { LessonText } from '../../labs/lessons/kit/definition/steps.ts';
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

/** A team's page on one of the course's labs is finished with the steps that it marks, if any. */
export function withOnlyMarked(lab: LabOutline, marked: readonly string[]): LabOutline {
  const guided = lab.guided.filter((id) => marked.includes(id));
  const unguided = lab.unguided.filter((id) => marked.includes(id));
  const isWhole = lab.id.startsWith('team/') || guided.length + unguided.length === 0;
  return isWhole ? lab : { ...lab, guided, unguided };
}
