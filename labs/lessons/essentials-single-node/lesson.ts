/**
 * The first cluster of Essentials' HA chapter. The reader powers off its only control-plane node,
 * sees `kubectl` fail and powers the node back on. It's a lab of its own because the chapter's next
 * page needs three nodes, and a lab can't change its topology.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { countPoweredOff } from '../kit/checks/checks.ts';
import {
  shopChecklists,
  stateTask,
  seeKubectlFail,
  when,
  whileOff,
  withShop,
} from '../kit/essentials/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { words } from './steps.ts';

const nodeIsOff = whileOff(1, 'control-plane');

export const lesson: Lesson = {
  words,
  seed: 'essentials-single-node-1',
  topology: withShop(stackedTopology(1, 2)),
  ...shopChecklists(words, {
    'single-node': {
      breaks: /cp-1$/,
      tasks: [
        stateTask(nodeIsOff),
        seeKubectlFail(nodeIsOff),
        stateTask(when((scene) => countPoweredOff(scene) === 0)),
      ],
    },
  }),
  starts: {},
};
