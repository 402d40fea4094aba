/**
 * The last cluster of Essentials, and the answer to the HA chapter's design question. The reader
 * proves that five stacked nodes survive the loss of any two. The proof has to be a write, because
 * that is what needs a quorum of etcd's members.
 */
import { stackedTopology } from '../../topology/spec.ts';
import {
  shopChecklists,
  hasShop,
  stateTask,
  whileOff,
  withShop,
  writeWhileOff,
} from '../kit/essentials/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { words } from './steps.ts';

export const lesson: Lesson = {
  words,
  seed: 'essentials-five-nodes-1',
  topology: withShop(stackedTopology(5, 2)),
  ...shopChecklists(words, {
    'your-turn': {
      breaks: /cp-\d$/,
      tasks: [stateTask(whileOff(2, 'control-plane')), writeWhileOff(2)],
    },
  }),
  starts: { 'your-turn': [hasShop] },
};
