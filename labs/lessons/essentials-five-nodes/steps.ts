import { LEADERS_ELECTED } from '../../observers/account/recovery.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import {
  powerOffTask,
  scaleText,
  SHOP_IS_READY,
  SURVIVES_TWO,
  writeFails,
  writeSucceeds,
} from '../essentials-stacked/host-failures.ts';
import type { LessonText } from '../kit/definition/steps.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import {
  declareLab,
  formatNames,
  goal,
  miss,
  power,
  type RunCheck,
  type StateCheck,
  type Step,
  type Verdict,
} from '../kit/tasks/index.ts';

const CAUSE_FAILURE = 'Cause the failure that the design has to survive.';
const TRY_CHANGE = 'Find out whether the API still accepts a change.';

const countOff = ({ machines }: Scene): number =>
  machines.filter(({ isOn, role }) => !isOn && ['control-plane', 'etcd'].includes(role)).length;

function judgeAnyTwo({ scene }: { readonly scene: Scene }): Verdict {
  const off = countOff(scene);
  if (off === 2) return 'done';
  return off === 0 ? undefined : miss(`Hosts powered off: ${off}. This task needs 2.`);
}

const twoNodesOff = power('off', { role: 'control-plane', count: 2 });
const twoMembersOff = power('off', { role: 'etcd', count: 2 });
const anyTwoOff: StateCheck = { topic: 'power', judge: judgeAnyTwo, holds: judgeAnyTwo };
const worstPairOff: StateCheck = {
  ...twoMembersOff,
  judge(view, since) {
    const verdict = twoMembersOff.judge(view, since);
    if (verdict === 'done') return verdict;
    if (countOff(view.scene) !== 2) return judgeAnyTwo(view);
    const nodes = view.scene.machines.filter(({ isOn, role }) => !isOn && role === 'control-plane');
    const names = formatNames(nodes.map(({ name }) => name));
    return miss(
      `The design has to survive any pair. Power ${names} back on, then test the worst pair: two etcd hosts.`,
    );
  },
};

const about = {
  id: 'essentials-five-nodes',
  title: 'Five stacked nodes',
  summary: 'Prove that five stacked control-plane nodes survive two failures.',
  minutes: 5,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
} as const;

const proof: Omit<Step, 'tasks'> = {
  id: 'your-turn',
  isUnguided: true,
  title: 'Prove your design',
  highlight: ['cp-4', 'cp-5'],
  hides: ['tunnel'],
  starts: [hasShop],
  breaks: /^(cp|etcd)-\d$/,
  done: 'three of five members are a quorum, so the API stayed up.',
};

export const lab = declareLab({
  ...about,
  steps: [
    {
      ...proof,
      asserts: SURVIVES_TWO,
      // This step's diagram draws the controller managers and schedulers as they fail over.
      clearestWith: [SHOP_IS_READY, ...LEADERS_ELECTED],
      tasks: [
        { id: 'fail', ...powerOffTask('control-plane', 2, ['cp-5', 'cp-4'], CAUSE_FAILURE) },
        {
          id: 'change',
          ...scaleText(3, TRY_CHANGE),
          waitSeconds: 15,
          check: writeSucceeds,
        },
      ],
    },
  ],
});

export const { words } = lab;

interface WrongDesign {
  readonly name: string;
  /** The text of its option in the quiz. */
  readonly title: string;
  readonly worstPair: readonly string[];
  readonly failure: StateCheck;
  readonly outcome: RunCheck;
  readonly verdict: string;
}

/** The same test for a wrong answer. It never passes: its last task leads to the right design. */
function declareDesign({ failure, name, outcome, title, verdict, worstPair }: WrongDesign) {
  const role = worstPair[0]!.startsWith('etcd-') ? 'etcd' : 'control-plane';
  const tasks: Step['tasks'] = [
    { id: 'fail', ...powerOffTask(role, 2, worstPair, CAUSE_FAILURE), check: failure },
    {
      id: 'change',
      ...scaleText(3, TRY_CHANGE),
      waitSeconds: 15,
      check: outcome,
    },
    {
      id: 'move-on',
      text: 'Compare the result with the requirement.',
      // Only a wrong design has this task, so showing it early would give the verdict away.
      isSpoiler: true,
      hint: 'Losing two members leaves a quorum only if etcd has at least five.',
      link: { href: `?lab=${about.id}#prove-your-design`, label: 'Try five stacked nodes' },
      check: goal(() => verdict),
    },
  ];
  return declareLab({
    ...about,
    id: `${about.id}/${name}`,
    title,
    summary: 'Test a design against the loss of two hosts.',
    steps: [{ ...proof, highlight: worstPair, tasks }],
  });
}

export const fourStacked = declareDesign({
  name: 'stacked-4',
  title: 'Four stacked nodes',
  worstPair: ['cp-4', 'cp-3'],
  failure: twoNodesOff,
  outcome: writeFails,
  verdict: 'This design failed. Four etcd members need a quorum of three, and only two were left.',
});

export const threeExternal = declareDesign({
  name: 'external-3',
  title: 'External etcd, with three control-plane nodes and three etcd hosts',
  worstPair: ['etcd-3', 'etcd-2'],
  failure: worstPairOff,
  outcome: writeFails,
  verdict: 'This design failed. Three etcd members need a quorum of two, and only one was left.',
});

export const fiveExternal = declareDesign({
  name: 'external-5',
  title: 'External etcd, with three control-plane nodes and five etcd hosts',
  worstPair: ['etcd-5', 'etcd-4'],
  failure: anyTwoOff,
  outcome: writeSucceeds,
  verdict: 'This design survives, but it takes eight hosts. The question asked for the fewest.',
});

/** The text of the labs for the quiz's wrong answers. */
export const designs: readonly LessonText[] = [fourStacked, threeExternal, fiveExternal].map(
  (design) => design.words,
);
