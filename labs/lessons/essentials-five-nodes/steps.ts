import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { scaleTask } from '../kit/essentials/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const CAUSE_FAILURE = 'Cause the failure that the design has to survive.';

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
        powerTask('off', ['cp-5', 'cp-4'], CAUSE_FAILURE),
        scaleTask(3, 'Show that the API still accepts a change.'),
      ],
      done: 'three of five members are a quorum, so the API stayed up.',
    }),
  ],
};

/** The same test for a wrong answer. It never passes: its last task leads to the right design. */
function wrongDesign(name: string, title: string, worstPair: readonly string[]): LessonText {
  const step = checklistStep({
    ...words.steps[0]!,
    highlight: worstPair,
    tasks: [
      powerTask('off', worstPair, CAUSE_FAILURE),
      scaleTask(3, 'Find out whether the API still accepts a change.'),
      {
        text: 'Move on to a design that meets the requirement.',
        hint: 'Losing two members leaves a quorum only if etcd has at least five.',
        link: { href: `?lab=${words.id}#prove-your-design`, label: 'Try five stacked nodes' },
      },
    ],
  });
  const summary = 'Test a design against the loss of two hosts.';
  return { ...words, id: `${words.id}/${name}`, title, summary, steps: [step] };
}

/** The labs for the quiz's wrong answers. Each title is the text of its option. */
export const designs: readonly LessonText[] = [
  wrongDesign('stacked-4', 'Four stacked nodes', ['cp-4', 'cp-3']),
  wrongDesign('external-3', 'External etcd, with three control-plane nodes and three etcd hosts', [
    'etcd-3',
    'etcd-2',
  ]),
  wrongDesign('external-5', 'External etcd, with three control-plane nodes and five etcd hosts', [
    'etcd-5',
    'etcd-4',
  ]),
];
