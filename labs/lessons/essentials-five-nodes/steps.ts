import { checklistStep, powerTask, scaleTask } from '../essentials/steps.ts';
import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'essentials-five-nodes',
  title: 'Five stacked nodes',
  summary: 'Prove that five stacked control-plane nodes survive two failures.',
  minutes: 2,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'your-turn',
      isUnguided: true,
      title: 'Prove your design',
      highlight: ['cp-4', 'cp-5'],
      hides: ['tunnel'],
      tasks: [
        powerTask('off', ['cp-5', 'cp-4'], 'Cause the failure that the design has to survive.'),
        scaleTask(3, 'Show that the API still accepts a change.'),
      ],
      done: 'three of five members are a quorum, so the API stayed up.',
    }),
  ],
};
