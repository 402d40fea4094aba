/* `kubeadm config print`: prints default configurations, with placeholders for some fields. */
import { flag } from '../../../cluster/flags/index.ts';
import { installedVersion, minorOf } from '../../../cluster/machine/index.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { KubeadmError, type Command, type Context } from '../cli/command.ts';
import { listFlag, notSimulated } from '../cli/flags.ts';
import { CONFIG_PRINT_HELP } from '../cli/help-table.ts';
import { TOKEN_USAGES } from '../cluster/tokens.ts';
import {
  API_PORT,
  API_VERSION,
  CRI_SOCKET,
  NODE_TOKEN_GROUP,
  PKI_DIR,
} from '../config/defaults.ts';
import { defaultClusterConfiguration, defaultNodeConfiguration } from '../config/defaults.ts';
import { defaultTimeouts } from '../config/load.ts';
import { kubeletConfiguration } from '../generate/kubelet.ts';
import { joinDocuments } from '../generate/rbac.ts';

const token = 'abcdef.0123456789abcdef';
const pull = { imagePullPolicy: 'IfNotPresent', imagePullSerial: true };
const upgrade = { ...pull, certificateRenewal: true, etcdUpgrade: true };

const COMPONENTS =
  'A comma-separated list for component config API objects to print the default values for.';

export const printCommand: Command = {
  name: 'print',
  short: 'Print configuration',
  long: CONFIG_PRINT_HELP,
  commands: [
    {
      ...defaultsCommand('init', initDefaults),
      flags: [flag('component-configs', 'strings', '', COMPONENTS)],
    },
    defaultsCommand('join', ({ machine }) =>
      formatDocument('JoinConfiguration', {
        caCertPath: `${PKI_DIR}/ca.crt`,
        discovery: {
          bootstrapToken: {
            apiServerEndpoint: `kube-apiserver:${API_PORT}`,
            token,
            unsafeSkipCAVerification: true,
          },
          tlsBootstrapToken: token,
        },
        nodeRegistration: registration(machine.name),
      }),
    ),
    defaultsCommand('reset', () =>
      formatDocument('ResetConfiguration', { certificatesDir: PKI_DIR, criSocket: CRI_SOCKET }),
    ),
    defaultsCommand('upgrade', () =>
      formatDocument('UpgradeConfiguration', {
        apply: upgrade,
        diff: {},
        node: upgrade,
        plan: { etcdUpgrade: true },
      }),
    ),
  ],
};

function defaultsCommand(
  verb: string,
  format: (context: Context) => string | KubeadmError,
): Command {
  return {
    name: `${verb}-defaults`,
    short: `Print default ${verb} configuration, that can be used for 'kubeadm ${verb}'`,
    *run(context) {
      const text = format(context);
      if (text instanceof KubeadmError) return text;
      yield* context.process.print(text);
      return undefined;
    },
  };
}

function initDefaults(context: Context): string | KubeadmError {
  const minor = minorOf(installedVersion(context.machine, 'kubeadm'));
  const cluster = defaultClusterConfiguration(`1.${minor}.0`);
  const node = defaultNodeConfiguration(cluster, 'node', '1.2.3.4');
  const kinds = listFlag(context, 'component-configs') ?? [];
  const other = kinds.find((kind) => kind !== 'KubeletConfiguration');
  if (other !== undefined) return notSimulated(`--component-configs ${other}`);
  const init = formatDocument('InitConfiguration', {
    bootstrapTokens: [{ groups: [NODE_TOKEN_GROUP], token, ttl: '24h0m0s', usages: TOKEN_USAGES }],
    localAPIEndpoint: node.localAPIEndpoint,
    nodeRegistration: registration(node.nodeRegistration.name),
  });
  return joinDocuments(
    init,
    formatYaml(cluster),
    ...kinds.map(() => kubeletConfiguration(cluster)),
  );
}

function registration(name: string): object {
  return { ...pull, criSocket: CRI_SOCKET, name, taints: null };
}

function formatDocument(kind: string, fields: object): string {
  return formatYaml({ apiVersion: API_VERSION, kind, timeouts: defaultTimeouts, ...fields });
}
