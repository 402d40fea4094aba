/**
 * The kube-proxy lab. The reader creates a Service, finds its iptables rules on a node, and freezes
 * the kube-proxy that writes them. The pods are replaced meanwhile, so one node's rules go stale
 * while the other's stay right. A node port and a canary follow.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'proxy-1', topology: stackedTopology(1, 2) };
