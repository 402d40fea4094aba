import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { scaleTask } from '../kit/essentials/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

export const words: LessonText = {
  id: 'essentials-external',
  title: 'External etcd',
  summary: 'Lose two control-plane nodes and keep the API, then lose two etcd hosts.',
  minutes: 3,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'external',
      title: 'Lose two control-plane nodes, then two etcd hosts',
      highlight: ['cp-3', 'etcd-3'],
      hides: ['tunnel'],
      tasks: [
        powerTask('off', ['cp-3', 'cp-2'], 'Power off two control-plane nodes, as before.'),
        scaleTask(3, 'Try to scale the shop to 3 replicas.'),
        {
          ...powerTask('off', ['etcd-3', 'etcd-2'], 'Now power off two etcd hosts.'),
          isSpoiler: true,
        },
        {
          ...scaleTask(4, 'Try to scale the shop to 4.'),
          hint: 'This one is meant to fail.',
          isSpoiler: true,
        },
      ],
      done: 'one control-plane node was enough, but one etcd member of three wasn’t.',
    }),
  ],
};
