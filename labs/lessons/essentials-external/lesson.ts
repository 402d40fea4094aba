/**
 * The third cluster of Essentials' HA chapter. With etcd on its own hosts, the API survives the two
 * node failures that stopped the stacked cluster, but it still needs etcd's quorum. The checks
 * count the hosts that are off, so any two of each kind will do.
 */
import { externalTopology } from '../../topology/spec.ts';
import {
  shopChecklists,
  hasShop,
  stateTask,
  seeKubectlFail,
  whileOff,
  withShop,
  writeWhileOff,
} from '../kit/essentials/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { words } from './steps.ts';

export const lesson: Lesson = {
  words,
  seed: 'essentials-external-1',
  topology: withShop(externalTopology(3, 3, 2)),
  ...shopChecklists(words, {
    external: {
      breaks: /(cp|etcd)-\d$/,
      tasks: [
        stateTask(whileOff(2, 'control-plane')),
        writeWhileOff(2),
        stateTask(whileOff(2, 'etcd')),
        seeKubectlFail(whileOff(2, 'etcd')),
      ],
    },
  }),
  starts: { external: [hasShop] },
};
