/* Which upgrades kubeadm allows. Source: cmd/kubeadm/app/phases/upgrade/policy.go */
import { minorOf } from '../../../../cluster/machine/packages.ts';
import { isOlder } from './versions.ts';

const KUBELET_SKEW_MAX = 3;

export interface UpgradeVersions {
  readonly target: string;
  readonly cluster: string;
  readonly kubeadm: string;
  readonly kubelets: readonly string[];
}

export interface SkewErrors {
  readonly fatal: readonly string[];
  /** Errors that `--force` overrides. */
  readonly skippable: readonly string[];
}

export function checkSkew({ target, cluster, kubeadm, kubelets }: UpgradeVersions): SkewErrors {
  const [wanted, current, own] = [minorOf(target), minorOf(cluster), minorOf(kubeadm)];
  const to = `Specified version to upgrade to "${target}"`;
  const tooOld = kubelets.filter((version) => wanted > minorOf(version) + KUBELET_SKEW_MAX);
  const fatal = [
    wanted < own - 1 &&
      `${to} is equal to or lower than the minimum supported version "${cluster}". Please ` +
        'specify a higher version to upgrade to',
    wanted > current + 1 && `${to} is too high; kubeadm can upgrade only 1 minor version at a time`,
    wanted < current - 1 &&
      `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 ` +
        'minor version at a time',
    wanted > own &&
      `${to} is at least one minor release higher than the kubeadm minor release ` +
        `(${wanted} > ${own}). Such an upgrade is not supported`,
  ];
  const skippable = [
    wanted <= own &&
      isOlder(kubeadm, target) &&
      `${to} is higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the ` +
        'tool you used to install kubeadm',
    wanted < own &&
      `Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${own}`,
    target.includes('-') &&
      `${to} is an unstable version and such upgrades weren't allowed via setting the ` +
        '--allow-*-upgrades flags',
    tooOld.length > 0 &&
      'There are kubelets in this cluster that are too old that have these versions ' +
        `[${[...new Set(tooOld)].join(' ')}]`,
  ];
  return {
    fatal: fatal.filter((error) => error !== false),
    skippable: skippable.filter((error) => error !== false),
  };
}
