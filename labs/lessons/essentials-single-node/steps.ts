import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

export const words: LessonText = {
  id: 'essentials-single-node',
  title: 'One control-plane node',
  summary: 'Lose the only control-plane node.',
  minutes: 2,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'single-node',
      title: 'Lose the only control-plane node',
      highlight: ['cp-1'],
      hides: ['tunnel'],
      tasks: [
        powerTask('off', ['cp-1'], 'Select `cp-1` by its name, and power it off.'),
        {
          text: 'Try to change something: `kubectl scale deployment shop --replicas=3`.',
          hint: '`kubectl` retries for a few seconds before it gives up.',
          command: 'kubectl scale deployment shop --replicas=3',
        },
        powerTask('on', ['cp-1'], 'Power `cp-1` back on.'),
      ],
      done: 'one failed host took the whole control plane down.',
    }),
  ],
};
