/*
 * kubeadm upgrade: moves one node at a time to a new version.
 *
 * `apply` runs on the first control-plane node and stores the new version in the `kubeadm-config`
 * ConfigMap, where `node` finds it on all the others. Both regenerate the static pod manifests,
 * renew their certificates and rewrite the kubelet's configuration. Neither touches the kubelet's
 * binary. A manifest that is already up to date is skipped, so an interrupted run can be repeated.
 *
 * Left out: UpgradeConfiguration files, patches, dry runs, and the migration of a Corefile.
 *
 * Source: cmd/kubeadm/app/cmd/upgrade, app/cmd/phases/upgrade
 */
import type { Command } from '../../cli/command.ts';
import { applyCommand } from './apply.ts';
import { diffCommand } from './diff.ts';
import { nodeCommand } from './node.ts';
import { planCommand } from './plan.ts';

export const upgradeCommand: Command = {
  name: 'upgrade',
  short: 'Upgrade your cluster smoothly to a newer version with this command',
  commands: [applyCommand, diffCommand, nodeCommand, planCommand],
};
