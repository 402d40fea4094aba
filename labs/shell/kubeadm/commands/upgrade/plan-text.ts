/* The tables of `kubeadm upgrade plan`. Source: cmd/kubeadm/app/cmd/upgrade/plan.go */
import { alignTabs } from '../../../tab-writer.ts';
import type { NodeVersion } from './versions.ts';

/** The running versions of each component, per node. An add-on has one entry with no node name. */
export type Inventory = ReadonlyMap<string, readonly NodeVersion[]>;

export interface AvailableUpgrade {
  /** The text printed after “Upgrade to the latest”. */
  readonly description: string;
  readonly version: string;
  /** Target versions of the components that are versioned independently of Kubernetes. */
  readonly fixed: Readonly<Record<string, string>>;
  readonly needsNewKubeadm: boolean;
}

const RULE = `${'_'.repeat(69)}\n\n`;

const COMPONENT_CONFIGS = `
The table below shows the current state of component configs as understood by this version of \
kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config \
upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

API GROUP                 CURRENT VERSION   PREFERRED VERSION   MANUAL UPGRADE REQUIRED
kubeproxy.config.k8s.io   v1alpha1          v1alpha1            no
kubelet.config.k8s.io     v1beta1           v1beta1             no
${RULE}`;

export function formatPlan(inventory: Inventory, upgrades: readonly AvailableUpgrade[]): string {
  if (upgrades.length === 0) return '';
  return upgrades.map((upgrade) => formatUpgrade(inventory, upgrade)).join('') + COMPONENT_CONFIGS;
}

function formatUpgrade(inventory: Inventory, upgrade: AvailableUpgrade): string {
  const automatic = [...inventory.keys()].filter((name) => name !== 'kubelet');
  const note = upgrade.needsNewKubeadm
    ? 'Note: Before you can perform this upgrade, you have to update kubeadm to ' +
      `${upgrade.version}.\n\n`
    : '';
  return `Components that must be upgraded manually after you have upgraded the control plane \
with 'kubeadm upgrade apply':
${formatTable(inventory, ['kubelet'], upgrade)}
Upgrade to the latest ${upgrade.description}:

${formatTable(inventory, automatic, upgrade)}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${upgrade.version}

${note}${RULE}`;
}

function formatTable(
  inventory: Inventory,
  names: readonly string[],
  upgrade: AvailableUpgrade,
): string {
  const rows = names.flatMap((name) => {
    const target = upgrade.fixed[name] ?? upgrade.version;
    return inventory.get(name)!.map(({ node, version }) => [name, node, version, target]);
  });
  const lines = [['COMPONENT', 'NODE', 'CURRENT', 'TARGET'], ...rows].map((row) => row.join('\t'));
  return alignTabs(`${lines.join('\n')}\n`, { minWidth: 10, padding: 3 });
}
