/* The checks for blocking the kubelet's port. Any rule with that effect counts. */
import { ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  facts,
  look,
  miss,
  once,
  otherTarget,
  type Since,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';
import { KUBELET_PORT } from './your-turn.ts';

const ADD_RULE = /iptables (.* )?(-[AIP]|--append|--insert|--policy) /;
const DELETE_RULE = /iptables (.* )?(-D|--delete) /;
/** How long a node can miss heartbeats before it's marked `NotReady`. */
const GRACE_US = 50_000_000;

function isBlocked({ canConnect, scene }: LabView, node: string): boolean {
  const isOn = scene.machines.some((host) => host.name === node && host.isOn);
  return isOn && canConnect?.('cp-1', node, KUBELET_PORT) === false;
}

function judgeBlocked(view: LabView): Verdict {
  if (isBlocked(view, 'worker-1')) return 'done';
  return isBlocked(view, 'worker-2')
    ? otherTarget('That was `worker-2`. Remove the rule with `-D`, and add it on `worker-1`.')
    : undefined;
}

const hasRun = ({ programs }: Since, pattern: RegExp): boolean =>
  programs.some((one) => ran(one, pattern));

export const blocked: StateCheck = {
  topic: 'firewall',
  what: `port ${KUBELET_PORT} of \`worker-1\` blocked`,
  holds: judgeBlocked,
  judge: (view, since) =>
    judgeBlocked(view) ??
    (hasRun(since, ADD_RULE)
      ? miss(`That rule doesn’t keep the API server from port ${KUBELET_PORT} of \`worker-1\`.`)
      : undefined),
};

export const statusAfterGrace = once(
  ({ programs, scene }) => {
    const added = programs.findLast((one) => ran(one, ADD_RULE));
    return scene.atUs - (added?.atUs ?? 0) >= GRACE_US;
  },
  'That was too soon to tell. Look again in a moment.',
  look('nodes/worker-1', facts.nodeStatus),
);

export const unblocked: StateCheck = {
  topic: 'firewall',
  judge(view, since) {
    const node = ['worker-1', 'worker-2'].find((one) => isBlocked(view, one));
    if (node === undefined) return 'done';
    return hasRun(since, DELETE_RULE) || hasRun(since, ADD_RULE) || node === 'worker-2'
      ? miss(`A rule still blocks the port on \`${node}\`. \`iptables -S\` lists them there.`)
      : undefined;
  },
};
