import { between, exactly, holdAll, none, some } from '../../observers/account/facts.ts';
import type { Action, Button, Demo, WriteAction } from '../demo.ts';
import { changeButton, justUsed, press } from './change.ts';

const KEY = '/shop/price';
const LONER = 'etcd-3';
const OTHERS = ['etcd-1', 'etcd-2'];

const isCut = some('faultyLink', {});
const isWhole = none('faultyLink', {});
const saved = (count: number) => exactly(count, 'write', { result: 'saved' });

function setLinks(kind: 'cut' | 'mend'): Action[] {
  return OTHERS.map((to) => ({ kind, from: LONER, to }));
}

function put(writer: WriteAction['writer'], host: string, price: number): WriteAction {
  const command = `ETCDCTL_ENDPOINTS=${host}:2379 etcdctl --command-timeout=1s put ${KEY} ${price}`;
  return { writer, field: 'price', value: `${price}`, command };
}

const write: Button = {
  id: 'write',
  label: `Cut off ${LONER}, and write to both sides`,
  press: ({ scene, used }) => {
    const round = used.filter((id) => id === write.id).length + 1;
    // Long enough for each side to hold an election.
    const split = holdAll(scene, [isCut]) ? [] : [...setLinks('cut'), { pauseSeconds: 2 }];
    return [
      ...split,
      { pauseSeconds: 1.5 },
      put('you', 'etcd-1', 10 + round),
      { pauseSeconds: 1.5 },
      put('colleague', LONER, 50 + round),
    ];
  },
};
const repair: Button = { id: 'repair', label: 'Repair the network', press: () => setLinks('mend') };
const change = changeButton('quorum');

export const quorum: Demo = {
  id: 'rule-quorum',
  goal: 'Write to both sides of a partition, with a quorum of two and then of one',
  cluster: 'etcd-3',
  // The restart hands the leadership to another member, so that the one to cut off is a follower.
  setup: [{ kind: 'restart', machine: LONER, unit: 'etcd' }, 'sleep 3', `etcdctl put ${KEY} 10`],
  controls: [write, change, repair],
  experiment: [
    press(write),
    press(change),
    { ...press(write), label: 'Write to both sides again' },
    press(repair),
  ],
  rule: { name: 'quorum', trial: [press(write), press(repair)] },
  measures: { isShown: () => true, key: KEY },
  draws: { type: 'partition', traffic: ['raft'] },
  phases: [
    {
      asserts: [isCut, some('write', { result: 'pending' })],
      text: '**etcd-3 is cut off.** You send a new price to one side, and a colleague sends another to etcd-3.',
    },
    {
      asserts: [isCut, saved(2), some('copy', { isAlone: true })],
      text: '**Both sides saved a write**, so etcd now has two different prices.',
      isGoal: true,
    },
    {
      asserts: [isCut, between(2, 3, 'copy', { role: 'leader' })],
      text: '**etcd has more than one leader**, and each can accept writes without the other side.',
    },
    {
      asserts: [isCut, saved(1), some('write', { writer: 'you', result: 'saved' })],
      text: '**Only your write was saved.** etcd-3 had no quorum by itself, so your colleague got an error.',
    },
    {
      after: justUsed(write),
      asserts: [isCut, saved(0)],
      text: '**Neither write was saved**, because neither side had a quorum.',
    },
    {
      asserts: [isCut, none('write', {}), some('changedRule', { name: 'quorum' })],
      text: '**etcd-3 is still cut off**, and the members now count by the new rule.',
    },
    {
      asserts: [isCut, none('write', {})],
      text: '**etcd-3 is still cut off**, and the members count by the original rule.',
    },
    {
      asserts: [isWhole, some('copy', { role: 'diverged' }), some('write', { isLost: true })],
      text: '**A confirmed write is lost.** The leader never got it, and the members that did can’t follow until they’re rebuilt.',
    },
    {
      asserts: [isWhole, saved(2), some('copy', { isAlone: true })],
      text: '**The network is back, but the members still disagree.** Both writes were committed, so repairing etcd means losing one.',
    },
    {
      asserts: [isWhole, none('copy', { isAlone: true }), none('copy', { role: 'down' })],
      text: (scene) =>
        `**All three members have the same price.** A write needs ${scene.etcd!.needed} of them.`,
    },
    {
      asserts: [isWhole, some('copy', { isAlone: true })],
      text: '**The network is back**, and one member has a different price so far.',
    },
  ],
};
