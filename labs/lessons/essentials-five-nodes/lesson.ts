/** The last cluster of Essentials: the reader proves that five stacked nodes survive two losses. */
import { stackedTopology } from '../../topology/spec.ts';
import {
  checklists,
  hasShop,
  reach,
  whileOff,
  withShop,
  writeWithout,
} from '../essentials/index.ts';
import type { Lesson } from '../lesson.ts';
import { words } from './words.ts';

export const lesson: Lesson = {
  words,
  seed: 'essentials-five-nodes-1',
  topology: withShop(stackedTopology(5, 2)),
  ...checklists(words, {
    'your-turn': {
      breaks: /cp-\d$/,
      tasks: [reach(whileOff(2, 'control-plane')), writeWithout(2)],
    },
  }),
  starts: { 'your-turn': [hasShop] },
};
