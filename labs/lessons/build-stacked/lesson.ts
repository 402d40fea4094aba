/**
 * The reader builds a stacked cluster with kubeadm on empty hosts, loses quorum with two members,
 * and replaces a control-plane node. The checks read what kubeadm left on the hosts (progress.ts),
 * so it doesn't matter which terminal a command was typed in, or how the token got there.
 */
import { stackedTopology, withEmptyHosts } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { anyOrder } from '../kit/definition/needs.ts';
import { balancer, init, network, packages } from './first-node.ts';
import { replace, second, third, twoMembers, worker, yourTurn } from './joins.ts';
import { starts } from './starts.ts';
import { words } from './steps.ts';

export const lesson: Lesson = {
  words,
  seed: 'build-stacked-1',
  topology: withEmptyHosts(stackedTopology(3, 2)),
  ...checklists(words, {
    packages,
    balancer,
    init,
    network,
    second,
    'two-members': twoMembers,
    third,
    worker,
    replace,
    'your-turn': yourTurn,
  }),
  needs: anyOrder(words, { 'two-members': ['second'], replace: ['third'] }),
  starts,
};
