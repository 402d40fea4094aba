/* Checks for the steps from empty hosts to a cluster of one node. */
import { countServing } from '../kit/checks/checks.ts';
import { matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { anyOf, output, ran, waiting, type Fact, type Miss } from '../kit/tasks/index.ts';
import {
  countBackends,
  findMissingFlag,
  hasJoined,
  hasKubeconfig,
  hasNetworkPlugin,
  hasPackages,
  isNodeReady,
} from './progress.ts';

export const NO_NETWORK = /NetworkPluginNotReady|cni plugin not initialized/;

export const whyNotReady: Fact = {
  what: 'why it isn’t ready',
  shows: NO_NETWORK,
  tip: 'Read the message of its `Ready` condition.',
};

export const readsExample = anyOf(
  output({
    by: /(cat|tail|head|grep|sed|awk) /,
    on: 'lb',
    about: [/kubernetes\.cfg\.example/, 'That’s another file. Read `kubernetes.cfg.example`.'],
    what: 'the API servers that it lists',
    shows: /server cp-\d/,
    tip: 'They’re at the end.',
  }),
  ran({ by: /(less|more|vim?|view|nano) .*kubernetes\.cfg\.example/, on: 'lb' }),
);

export function checkPackages(view: LabView): string | undefined {
  const hosts = ['cp-1', 'cp-2', 'cp-3', 'worker-1'];
  const missing = hosts.find((host) => !hasPackages(view, host));
  if (!hosts.some((host) => hasPackages(view, host))) return '';
  if (missing) return `\`${missing}\` doesn’t have all three packages.`;
  const unheld = hosts.find((host) => !hasPackages(view, host, 'hold'));
  return unheld && `The packages on \`${unheld}\` aren’t on hold.`;
}

export function checkBalancer(view: LabView): string | undefined {
  if (countBackends(view.scene) >= 3) return undefined;
  const isCopied = view.file?.('lb', '/etc/haproxy/haproxy.cfg')?.includes('cp-3');
  if (isCopied) return 'HAProxy hasn’t read the new file. Restart it.';
  const last = view.programs.findLast((one) => matches(one, /(cp|mv|systemctl re\w+) /));
  return last?.machine === 'lb'
    ? '`/etc/haproxy/haproxy.cfg` doesn’t list the API servers yet.'
    : '';
}

/** `kubeadm init` makes up a key if it's given none. */
export function checkKey(view: LabView): string | undefined {
  const hasKey = view.programs.some(
    (one) => one.code === 0 && matches(one, /kubeadm certs certificate-key/),
  );
  return hasKey || hasJoined(view, 'cp-1') ? undefined : '';
}

export function checkInit(view: LabView): string | Miss | undefined {
  if (!hasJoined(view, 'cp-1')) return '';
  const flag = findMissingFlag(view);
  if (flag) return `\`kubeadm init\` ran without \`${flag}\`. Reset \`cp-1\` and try again.`;
  const isUp = countServing(view.scene, 'kube-apiserver') > 0;
  return isUp ? undefined : waiting('The API server isn’t ready.');
}

export function checkKubeconfig(view: LabView): string | undefined {
  if (hasKubeconfig(view)) return undefined;
  const names = view.list?.('workstation', '/root/.kube') ?? [];
  if (names.includes('config')) return '`~/.kube/config` isn’t `cp-1`’s current `admin.conf`.';
  if (names.includes('admin.conf')) return 'kubectl reads `~/.kube/config`, so rename the file.';
  return view.file?.('cp-1', '/root/.kube/config')
    ? 'That set up `kubectl` on `cp-1`. Copy the file to your workstation too, with `scp`.'
    : '';
}

export function checkNetwork(view: LabView): string | Miss | undefined {
  if (isNodeReady(view, 'cp-1')) return undefined;
  return hasNetworkPlugin(view) ? waiting() : '';
}
