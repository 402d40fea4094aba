import { exactly, none, some } from '../../observers/account/facts.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { Copy } from '../../observers/trial-shape.ts';
import { isUsed } from '../common-facts.ts';
import type { Button, Demo, WriteAction } from '../demo.ts';
import { changeButton, justUsed, press } from './change.ts';

function readStored({ trial }: Scene): Copy {
  return trial!.copies[0]!;
}

/** Each person edits the file that they read at the start. */
function update(writer: WriteAction['writer'], field: string, value: string): WriteAction {
  const edit = `sed 's/^  ${field}: .*/  ${field}: "${value}"/' read.yaml`;
  const command = `${edit} | kubectl replace --field-manager=${writer} -f -`;
  return { writer, field, value, command };
}

const edit: Button = {
  id: 'edit',
  label: 'Save two edits at once',
  press: ({ scene }) => {
    const { color, price } = readStored(scene).fields;
    return [
      'kubectl get configmap shop -o yaml > read.yaml',
      { pauseSeconds: 2.5 },
      update('you', 'price', `${Number(price) + 5}`),
      { pauseSeconds: 3 },
      update('colleague', 'color', color === 'red' ? 'blue' : 'red'),
    ];
  },
};
const change = changeButton('stale');

export const stale: Demo = {
  id: 'rule-stale',
  goal: 'Save two edits of the same version, with and without the check',
  cluster: 'stacked-1-2',
  setup: ['kubectl create configmap shop --from-literal=price=10 --from-literal=color=red'],
  controls: [edit, change],
  experiment: [press(edit), press(change), { ...press(edit), label: 'Save two edits again' }],
  rule: { name: 'stale', trial: [press(edit)] },
  measures: {
    isShown: ({ subject }) => subject.endsWith('default/shop'),
    key: '/registry/configmaps/default/shop',
  },
  draws: { type: 'edits', traffic: ['update'] },
  phases: [
    {
      asserts: [exactly(2, 'write', { result: 'pending' })],
      text: '**You and a colleague read the same version.** You change the price, and they change the color.',
    },
    {
      asserts: [some('write', { result: 'saved' }), some('write', { result: 'pending' })],
      text: '**Your edit is saved.** Your colleague’s copy still has the old price.',
    },
    {
      asserts: [some('write', { isLost: true })],
      text: '**Your edit is lost, and nobody got an error.** Your colleague’s copy put the old price back.',
      isGoal: true,
    },
    {
      after: justUsed(edit),
      asserts: [
        some('write', { writer: 'you', result: 'saved' }),
        some('write', { writer: 'colleague', result: 'failed' }),
      ],
      text: '**The API server refuses the stale update**, so your price stays. Your colleague has to read it and try again.',
    },
    {
      after: justUsed(edit),
      asserts: [some('write', { writer: 'you', result: 'failed' })],
      text: '**The API server refused your update**, although you had read the latest version.',
    },
    {
      after: isUsed,
      asserts: [some('changedRule', { name: 'stale' })],
      text: '**The changed rule now judges every update.** Nothing is different until two of them collide.',
    },
    {
      asserts: [none('write', { result: 'pending' })],
      text: (scene) =>
        `**The shop’s settings are at version ${readStored(scene).version}.** Each update says which version it’s based on.`,
    },
  ],
};
