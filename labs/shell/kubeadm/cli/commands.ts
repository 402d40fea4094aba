import { certsCommand } from '../commands/certs.ts';
import { configCommand } from '../commands/config.ts';
import { initCommand } from '../commands/init/index.ts';
import { joinCommand } from '../commands/join/index.ts';
import { kubeconfigCommand } from '../commands/kubeconfig.ts';
import { resetCommand } from '../commands/reset.ts';
import { tokenCommand } from '../commands/token.ts';
import { versionCommand } from '../commands/version.ts';
import { upgradeCommand } from '../commands/upgrade/index.ts';
import { globalFlags, type Command } from './command.ts';
import { ROOT_HELP } from './help-table.ts';

export const rootCommand: Command = {
  name: 'kubeadm',
  short: 'kubeadm: easily bootstrap a secure Kubernetes cluster',
  long: ROOT_HELP,
  persistentFlags: globalFlags,
  commands: [
    upgradeCommand,
    certsCommand,
    configCommand,
    initCommand,
    joinCommand,
    resetCommand,
    versionCommand,
    tokenCommand,
    kubeconfigCommand,
  ],
};
