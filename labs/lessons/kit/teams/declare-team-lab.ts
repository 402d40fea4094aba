import { declareLab, type DeclaredLab, type LabDeclaration } from '../tasks/declare.ts';

/**
 * `declareLab` for a team's lab, whose id comes from its folder. Node strips types without checking
 * them, so this throws for a mistake that would otherwise end in an obscure error.
 */
export function declareTeamLab(lab: Omit<LabDeclaration, 'id'>): DeclaredLab {
  for (const { id, tasks } of lab.steps) {
    if (!tasks?.length) throw new Error(`The step '${id}' needs a list of \`tasks\``);
    for (const task of tasks) {
      const missing = (['id', 'text', 'hint', 'check'] as const).find((field) => !task[field]);
      if (missing) throw new Error(`A task of the step '${id}' has no \`${missing}\``);
      if ([task.check].flat().some((check) => typeof check === 'function')) {
        throw new Error(`The task '${task.id}' has a function as its check. Wrap it in goal(…)`);
      }
    }
  }
  return declareLab({ ...lab, id: 'team' });
}
