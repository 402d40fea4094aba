import type { Program } from '../cluster/kernel/index.ts';
import { kubectlPrograms } from './kubectl/index.ts';
import { lazyCompletions, lazyPrograms } from './on-demand.ts';
import { toolbox as base, type Toolbox } from './programs.ts';

/**
 * The toolbox for a Kubernetes cluster's hosts: the base programs plus kubectl, kubeadm and so on.
 */
export const toolbox: Toolbox = {
  ...base,
  programs: new Map<string, Program>([
    ...base.programs,
    ...kubectlPrograms,
    ...lazyPrograms(
      'apt',
      (code) => code.aptPrograms,
      ['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg', 'gpg'].map((name) => `/usr/bin/${name}`),
    ),
    ...lazyPrograms('crictl', (code) => code.crictlPrograms, ['/usr/bin/crictl']),
    ...lazyPrograms('placeholders-command', (code) => code.placeholderPrograms, [
      '/usr/local/bin/placeholders',
    ]),
    ...lazyPrograms('kubeadm', (code) => code.kubeadmPrograms, ['/usr/bin/kubeadm']),
  ]),
  completions: new Map([
    ...base.completions,
    ...lazyCompletions('kubectl-complete', (code) => code.kubectlCompletions, ['kubectl']),
    ...lazyCompletions('crictl', (code) => code.crictlCompletions, ['crictl']),
  ]),
};
