import { KubeadmError, type Command } from '../../cli/command.ts';
import { givenFlag } from '../../cli/flags.ts';
import { upgradeFlags } from './flag-table.ts';
import { printDiff } from './manifests.ts';
import { connect, openUpgrade, versionArgument } from './open.ts';

export const diffCommand: Command = {
  name: 'diff',
  short:
    'Show what differences would be applied to existing static pod manifests. See also: ' +
    'kubeadm upgrade apply --dry-run',
  usage: 'diff [version]',
  flags: upgradeFlags('config', 'context-lines', 'kubeconfig'),
  takesArguments: true,
  *run(context) {
    const version = versionArgument(context);
    if (version instanceof KubeadmError) return version;
    const client = connect(context);
    if (client instanceof KubeadmError) return client;
    const upgrade = yield* openUpgrade(context, client, 'upgrade/diff', version);
    if (upgrade instanceof KubeadmError) return upgrade;
    // The help says that the default is three lines of context, but real kubeadm prints none.
    const lines = Math.max(0, Number(givenFlag(context, 'context-lines') ?? 0));
    return yield* printDiff(context, upgrade.config, lines);
  },
};
