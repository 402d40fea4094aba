/* The steps from empty hosts to a cluster of one node. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { matches, ran, wasRun } from '../kit/checks/programs.ts';
import { breaks, KUBECTL } from './joins.ts';
import {
  countBackends,
  findMissingFlag,
  findNode,
  hasJoined,
  hasKubeconfig,
  hasNetworkPlugin,
  hasPackages,
  isNodeReady,
} from './progress.ts';

export const packages: Checklist = {
  breaks,
  tasks: [
    { check: checkPackages },
    added(
      ranOnce(
        (one) => matches(one, /journalctl|systemctl status/) && one.output.includes('config.yaml'),
      ),
    ),
  ],
};

export const balancer: Checklist = {
  breaks,
  tasks: [
    optional(ranOnce((one) => one.code === 0 && one.command.includes('kubernetes.cfg.example'))),
    holds(
      ({ scene }) => countBackends(scene) >= 3,
      (view) =>
        view.file?.('lb', '/etc/haproxy/haproxy.cfg')?.includes('cp-3')
          ? 'HAProxy hasn’t read the new file. Restart it.'
          : '',
    ),
  ],
};

export const init: Checklist = {
  breaks,
  tasks: [
    holds((view) => wasRun(view, /kubeadm certs certificate-key/) || hasJoined(view, 'cp-1')),
    { check: checkInit },
    holds(hasKubeconfig),
    ranOnce((one) => ran(one, KUBECTL) && countServing(one.scene, 'kube-apiserver') > 0),
  ],
};

export const network: Checklist = {
  breaks,
  requires: (view) => (findNode(view, 'cp-1') ? undefined : 'Run `kubeadm init` on `cp-1` first.'),
  tasks: [
    optional(
      ranOnce(({ output }) => /NetworkPluginNotReady|cni plugin not initialized/.test(output)),
    ),
    {
      ...holds((view) => isNodeReady(view, 'cp-1')),
      isWaiting: (_, view) => hasNetworkPlugin(view),
    },
  ],
};

function checkPackages(view: LabView): string | undefined {
  const hosts = ['cp-1', 'cp-2', 'cp-3', 'worker-1'];
  const missing = hosts.find((host) => !hasPackages(view, host));
  if (!hosts.some((host) => hasPackages(view, host))) return '';
  if (missing) return `\`${missing}\` doesn’t have all three packages.`;
  const unheld = hosts.find((host) => !hasPackages(view, host, 'hold'));
  return unheld && `The packages on \`${unheld}\` aren’t on hold.`;
}

function checkInit(view: LabView): string | undefined {
  if (!hasJoined(view, 'cp-1')) return '';
  const flag = findMissingFlag(view);
  if (flag) return `\`kubeadm init\` ran without \`${flag}\`. Reset \`cp-1\` and try again.`;
  const wasUp = [view, ...view.programs].some(
    ({ scene }) => countServing(scene, 'kube-apiserver') > 0,
  );
  return wasUp ? undefined : 'The API server isn’t ready.';
}
