/*
 * kubeadm upgrade: moves one node at a time to a new version.
 *
 * `upgrade apply` runs on the first control-plane node and stores the new version in the
 * `kubeadm-config` ConfigMap. `upgrade node` then runs on every other node and reads the version
 * from there.
 *
 * Both commands regenerate the static pod manifests, renew the certificates and rewrite the
 * kubelet's configuration. Neither touches the kubelet's binary. They skip manifests that are
 * already up to date, so an interrupted run can be repeated.
 *
 * Left out: UpgradeConfiguration files, patches, dry runs, and Corefile migration.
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
