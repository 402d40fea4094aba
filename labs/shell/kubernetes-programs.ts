import type { Program } from '../cluster/kernel/index.ts';
import type * as apt from './apt/index.ts';
import type * as crictl from './crictl/index.ts';
import type * as kubeadm from './kubeadm/index.ts';
import type * as kubectl from './kubectl/cli/complete.ts';
import { kubectlPrograms } from './kubectl/index.ts';
import { lazyCompletions, lazyPrograms } from './on-demand.ts';
import type * as placeholders from './placeholders/index.ts';
import { toolbox as base, type Toolbox } from './programs.ts';

/**
 * The toolbox for a Kubernetes cluster's hosts: the base programs plus kubectl, kubeadm and so on.
 */
export const toolbox: Toolbox = {
  ...base,
  programs: new Map<string, Program>([
    ...base.programs,
    ...kubectlPrograms,
    ...lazyPrograms<typeof apt>(
      'apt',
      (code) => code.aptPrograms,
      ['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg', 'gpg'].map((name) => `/usr/bin/${name}`),
    ),
    ...lazyPrograms<typeof crictl>('crictl', (code) => code.crictlPrograms, ['/usr/bin/crictl']),
    ...lazyPrograms<typeof placeholders>(
      'placeholders-command',
      (code) => code.placeholderPrograms,
      ['/usr/local/bin/placeholders'],
    ),
    ...lazyPrograms<typeof kubeadm>('kubeadm', (code) => code.kubeadmPrograms, [
      '/usr/bin/kubeadm',
    ]),
  ]),
  completions: new Map([
    ...base.completions,
    ...lazyCompletions<typeof kubectl>('kubectl-complete', (code) => code.kubectlCompletions, [
      'kubectl',
    ]),
    ...lazyCompletions<typeof crictl>('crictl', (code) => code.crictlCompletions, ['crictl']),
  ]),
};
