/*
 * The labs for the wrong answers to the HA chapter's design question. The reader runs the same test
 * as on five nodes, and the last task says why the design falls short.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { externalTopology, stackedTopology, type TopologySpec } from '../../topology/spec.ts';
import {
  shopChecklists,
  countPoweredOff,
  hasShop,
  retryWrite,
  seeKubectlFail,
  stateTask,
  whileOff,
  withShop,
  type Condition,
  type Task,
} from '../kit/essentials/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import type { LessonText } from '../kit/definition/steps.ts';
import { designs } from './steps.ts';

const twoNodesOff = whileOff(2, 'control-plane');
const countOff = (scene: Scene): number =>
  countPoweredOff(scene, 'etcd') + countPoweredOff(scene, 'control-plane');

const twoMembersOff: Condition = ({ scene }) => {
  if (countOff(scene) < 2) return '';
  if (countPoweredOff(scene, 'etcd') === 2) return undefined;
  return 'The design has to survive any two hosts, so test the worst pair: two etcd hosts.';
};

const anyTwoOff: Condition = ({ scene }) => {
  const off = countOff(scene);
  if (off === 2) return undefined;
  return off === 0 ? '' : `Hosts powered off: ${off}. This task needs 2.`;
};

const [fourStacked, threeExternal, fiveExternal] = designs;

export const designLabs: readonly Lesson[] = [
  createLab(
    fourStacked!,
    stackedTopology(4, 2),
    [stateTask(twoNodesOff), seeKubectlFail(twoNodesOff)],
    'This design failed. Four etcd members need a quorum of three, and only two were left.',
  ),
  createLab(
    threeExternal!,
    externalTopology(3, 3, 2),
    [stateTask(twoMembersOff), seeKubectlFail(twoMembersOff)],
    'This design failed. Three etcd members need a quorum of two, and only one was left.',
  ),
  createLab(
    fiveExternal!,
    externalTopology(5, 3, 2),
    [stateTask(anyTwoOff), retryWrite(anyTwoOff)],
    'This design survives, but it takes eight hosts. The question asked for the fewest.',
  ),
];

function createLab(
  words: LessonText,
  topology: TopologySpec,
  tasks: readonly Task[],
  verdict: string,
): Lesson {
  return {
    words,
    seed: `${words.id}-1`,
    topology: withShop(topology),
    ...shopChecklists(words, {
      'your-turn': { breaks: /(cp|etcd)-\d$/, tasks: [...tasks, stateTask(() => verdict)] },
    }),
    starts: { 'your-turn': [hasShop] },
  };
}
