/**
 * The external etcd lab. The reader fails two control-plane nodes, then one etcd member, then two.
 * In the stacked lab, the same two node failures also cost etcd its quorum. Here they don't,
 * because the members run on hosts of their own.
 */
import { externalTopology } from '../../topology/spec.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { off } from '../kit/starts/starts.ts';
import { back, look, oneMember, twoMembers, twoPlanes } from './failures.ts';
import { words } from './steps.ts';
import { checkShrunk } from './your-turn.ts';

export const lesson: Lesson = {
  words,
  seed: 'external-1',
  topology: externalTopology(3, 3, 2),
  ...checklists(words, {
    look,
    'two-planes': twoPlanes,
    'one-member': oneMember,
    'two-members': twoMembers,
    back,
    'your-turn': { breaks: /^etcd-[23]/, tasks: [{ check: checkShrunk }] },
  }),
  starts: {
    'two-planes': [withoutConfigMap('one-is-enough')],
    'one-member': [off('cp-1'), off('cp-2')],
    'two-members': [off('etcd-1')],
    back: [off('etcd-1'), off('etcd-2')],
  },
};
