import type { LessonText } from '../kit/definition/steps.ts';

export const words: LessonText = {
  id: 'landing',
  title: 'Front page',
  summary: 'A highly available cluster that runs one Deployment with four replicas.',
  minutes: 0,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [],
};
