import { checkActions } from '../../../topology/check-action.ts';
import { checkFieldNames } from '../../../topology/check-names.ts';
import { declareLab } from '../tasks/declare.ts';
import type { DeclaredLab, LabDeclaration, Step, Task } from '../tasks/declare.ts';

/** Typed as records, so that the compiler reports any field that is missing. */
const STEP_FIELDS: Record<keyof Step, 1> = {
  id: 1,
  title: 1,
  tasks: 1,
  done: 1,
  starts: 1,
  needs: 1,
  after: 1,
  breaks: 1,
  edition: 1,
  isUnguided: 1,
  view: 1,
  keyView: 1,
  inside: 1,
  focus: 1,
  hides: 1,
  highlight: 1,
  app: 1,
  showsApiStages: 1,
  suspects: 1,
  culprit: 1,
  isDiagramSpoiler: 1,
  asserts: 1,
  clearestWith: 1,
  repeats: 1,
  essentialAction: 1,
  predictsReversal: 1,
};
const TASK_FIELDS: Record<keyof Task, 1> = {
  id: 1,
  text: 1,
  hint: 1,
  moreHints: 1,
  command: 1,
  solution: 1,
  check: 1,
  waitSeconds: 1,
  isOptional: 1,
  prints: 1,
  printsMatch: 1,
  fails: 1,
  marks: 1,
  isSpoiler: 1,
  answersPrediction: 1,
  isKeyMoment: 1,
  isTraced: 1,
  select: 1,
  highlight: 1,
  link: 1,
  presenting: 1,
};

const VIEWS: readonly Step['view'][] = [
  'architecture',
  'workloads',
  'network',
  'apiserver',
  'etcd',
  'controllers',
  'scheduler',
  'kubelet',
  'rules',
];

/**
 * `declareLab` for a team's lab, whose id comes from its folder. Node strips types without checking
 * them, so this throws for a mistake that would be ignored, or end in an obscure error.
 */
export function declareTeamLab(lab: Omit<LabDeclaration, 'id'>): DeclaredLab {
  const ids = lab.steps.map(({ id }) => id);
  for (const [at, step] of lab.steps.entries()) {
    const mistake = checkStep(step, ids.slice(0, at));
    if (mistake !== undefined) throw new Error(`In the step '${step.id}', ${mistake}`);
    for (const task of step.tasks) {
      const own = checkTask(task);
      if (own !== undefined) throw new Error(`In the task '${task.id}' of '${step.id}', ${own}`);
    }
  }
  return declareLab({ ...lab, id: 'team' });
}

function checkStep(step: Step, earlier: readonly string[]): string | undefined {
  const mistake = checkFields(step, STEP_FIELDS, ['id', 'title', 'done']);
  if (mistake !== undefined) return mistake;
  if (!step.tasks?.length) return '`tasks` must be a list, and not empty';
  if (!VIEWS.includes(step.view ?? 'architecture'))
    return `\`view\` must be one of: ${VIEWS.join(', ')}`;
  const unknown = step.after?.find((id) => !earlier.includes(id));
  return unknown === undefined
    ? undefined
    : `\`after\` has '${unknown}', which isn't an earlier step`;
}

function checkTask(task: Task): string | undefined {
  const mistake = checkFields(task, TASK_FIELDS, ['id', 'text', 'hint', 'check']);
  if (mistake !== undefined) return mistake;
  if ([task.check].flat().some((check) => typeof check === 'function')) {
    return 'the check is a function. Wrap it in goal(…)';
  }
  if (!Array.isArray(task.solution ?? [])) return '`solution` must be a list';
  return checkActions(task.solution ?? []);
}

function checkFields<T extends object>(
  owner: T,
  known: object,
  required: readonly (keyof T & string)[],
): string | undefined {
  const unknown = checkFieldNames(owner, Object.keys(known));
  if (unknown !== undefined) return unknown;
  const missing = required.find((field) => !owner[field]);
  return missing && `\`${missing}\` is missing`;
}
