/* Source: cmd/kubeadm/app/cmd/version.go */
import { flag } from '../../../cluster/flags/index.ts';
import { buildOf, installedVersion, minorOf } from '../../../cluster/machine/index.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { KubeadmError, type Command } from '../cli/command.ts';

const OUTPUT = "Output format; available options are 'yaml', 'json' and 'short'";

export const versionCommand: Command = {
  name: 'version',
  short: 'Print the version of kubeadm',
  flags: [flag('output', 'string', '', OUTPUT, 'o')],
  *run({ process, machine, flags }) {
    const format = flags.values.get('output')!;
    const text = formatVersion(installedVersion(machine, 'kubeadm'), format);
    if (text === undefined) return new KubeadmError(`invalid output format: ${format}`);
    yield* process.print(`${text}\n`);
    return undefined;
  },
};

function formatVersion(gitVersion: string, format: string): string | undefined {
  const { gitCommit, buildDate, goVersion } = buildOf(gitVersion);
  const release = { major: '1', minor: String(minorOf(gitVersion)) };
  const rest = {
    gitVersion,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
  const clientVersion = { ...release, ...rest };
  if (format === 'short') return gitVersion;
  if (format === 'yaml') return formatYaml({ clientVersion });
  if (format === 'json') return JSON.stringify({ clientVersion }, undefined, 2);
  if (format !== '') return undefined;
  const unset = [
    'emulationMajor',
    'emulationMinor',
    'minCompatibilityMajor',
    'minCompatibilityMinor',
  ];
  const fields = [
    ...Object.entries(release),
    ...unset.map((name) => [name, '']),
    ...Object.entries(rest),
  ].map(([name = '', value]) => `${name[0]!.toUpperCase()}${name.slice(1)}:"${value}"`);
  return `kubeadm version: &version.Info{${fields.join(', ')}}`;
}
