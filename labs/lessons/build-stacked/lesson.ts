/**
 * The reader builds a stacked cluster with kubeadm on empty hosts, loses quorum with two members,
 * and replaces a control-plane node. The checks read what kubeadm left on the hosts (progress.ts),
 * so it doesn't matter which terminal a command was typed in, or how the token got there.
 */
import { stackedTopology, withEmptyHosts } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'build-stacked-1',
  topology: withEmptyHosts(stackedTopology(3, 2)),
};
