/**
 * The external etcd lab. The reader fails two control-plane nodes, then one etcd member, then two.
 * The checks only count how many were down when a command ended, so the reader may choose which. In
 * the stacked lab, the same two node failures also cost etcd its quorum.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { externalTopology } from '../../topology/spec.ts';
import { withoutConfigMap } from '../api-objects.ts';
import {
  askForConfigMap,
  countMembersDown,
  countPoweredOff,
  CREATE,
  GET_NODES,
  hasRun,
  inspectedThenReached,
  succeeded,
} from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { off } from '../starts.ts';
import { words } from './steps.ts';
import { checkShrunk } from './your-turn.ts';

export const lesson: Lesson = {
  words,
  seed: 'external-1',
  topology: externalTopology(3, 3, 2),
  checks: {
    look: checkLook,
    'two-planes': checkTwoPlanes,
    'one-member': checkOneMember,
    'two-members': checkTwoMembers,
    back: checkBack,
    'your-turn': checkShrunk,
  },
  needs: anyOrder(words),
  starts: {
    'two-planes': [withoutConfigMap('one-is-enough')],
    'one-member': [off('cp-1'), off('cp-2')],
    'two-members': [off('etcd-1')],
    back: [off('etcd-1'), off('etcd-2')],
  },
};

function checkLook(view: LabView): string | undefined {
  if (!hasRun(view, /etcdctl\b.*\bendpoint\b.*\bstatus\b/)) {
    return 'Start by checking the members with `etcdctl endpoint status`.';
  }
  return hasRun(view, GET_NODES) ? undefined : 'Now list the nodes.';
}

function checkTwoPlanes(view: LabView): string | undefined {
  const { scene, commands } = view;
  const isSo = (one: Scene): boolean => countPoweredOff(one) === 2 && countMembersDown(one) === 0;
  if (commands.some((command) => succeeded(command, CREATE) && isSo(command.scene)))
    return undefined;
  if (isSo(scene)) return `Two are off. ${askForConfigMap(view)}`;
  if (countMembersDown(scene) > 0) return 'This step needs all three etcd members running.';
  return `Control-plane nodes powered off: ${countPoweredOff(scene)}. This step needs two.`;
}

function checkOneMember({ scene, commands }: LabView): string | undefined {
  const isSo = (one: Scene): boolean => countPoweredOff(one) === 0 && countMembersDown(one) === 1;
  if (commands.some((command) => succeeded(command, GET_NODES) && isSo(command.scene))) {
    return undefined;
  }
  if (countPoweredOff(scene) > 0) return 'A control-plane node is still off.';
  return isSo(scene)
    ? 'One member is down. List the nodes.'
    : `etcd members down: ${countMembersDown(scene)}. This step needs one.`;
}

function checkTwoMembers({ scene, commands }: LabView): string | undefined {
  const isSo = (one: Scene): boolean => countMembersDown(one) === 2;
  const failed = commands.some(
    (command) => GET_NODES.test(command.line) && command.code !== 0 && isSo(command.scene),
  );
  if (failed) return undefined;
  return isSo(scene)
    ? 'Two members are down. Try to list the nodes, and wait for the command to finish.'
    : `etcd members down: ${countMembersDown(scene)}. This step needs two.`;
}

function checkBack(view: LabView): string | undefined {
  const { commands, scene } = view;
  const lost = commands.findIndex((command) => countMembersDown(command.scene) >= 2);
  if (lost === -1) return 'etcd hasn’t lost its quorum yet.';
  const isWhole = (one: Scene): boolean => countMembersDown(one) + countPoweredOff(one) === 0;
  const isLook = (command: CommandRecord, at: number): boolean =>
    at >= lost && succeeded(command, GET_NODES);
  if (inspectedThenReached(view, isLook, isWhole)) return undefined;
  return isWhole(scene) ? 'All hosts are back. List the nodes.' : 'Some hosts are still down.';
}
