/**
 * Reads a command line against every flag of a release. flags.ts loads this module on demand, for
 * help, errors and the flags that aren't modelled.
 *
 * @see etcd server/etcdmain/config.go `parse`
 */
import type { EtcdRelease } from '../client/etcd/index.ts';
import { formatNames, parseGoFlags, readEnvironment } from '../flags/index.ts';
import type { Environment } from '../kernel/index.ts';
import { checkFeatureGates, migrateFlags } from './feature-gates.ts';
import { etcdFlagTables } from './flag-table.ts';
import type { FlagError, GivenFlags } from './flags.ts';

/** @see etcd server/etcdmain/help.go `usageline` */
const USAGE = `Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd -h | --help
    Show the help information about etcd.

  etcd --config-file
    Path to the server configuration file. Note that if a configuration file is provided, other \
command line flags and environment variables will be ignored.

  etcd gateway
    Run the stateless pass-through etcd TCP connection forwarding proxy.

  etcd grpc-proxy
    Run the stateless etcd v3 gRPC L7 reverse proxy.

`;

export function usageError(message: string): FlagError {
  return { stderr: `${message}\n${USAGE}`, code: 2 };
}

export function readAllFlags(
  argv: readonly string[],
  env: Environment,
  release: EtcdRelease,
): GivenFlags | FlagError {
  const table = etcdFlagTables[release.name];
  const read = parseGoFlags(argv.slice(1), table);
  if (typeof read === 'string') return usageError(read);
  const { all, args } = read;
  // Unlike other flags, each `--feature-gates` adds to the earlier ones.
  const gates = all.filter(([name]) => name === 'feature-gates');
  const badGates = gates
    .map((flag) => checkFeatureGates(new Map([flag]), 'flag -feature-gates'))
    .find(Boolean);
  if (badGates !== undefined) return usageError(badGates);
  const values = new Map(read.values);
  if (gates.length > 0) values.set('feature-gates', gates.map(([, text]) => text).join());
  if (values.get('help') === 'true') {
    const page = `https://etcd.io/docs/v${release.name}/op-guide/configuration/`;
    return { stdout: USAGE + formatNames(table, page), code: 0 };
  }
  if (args.length > 0) {
    const quoted = release.hasRevisedOutput ? JSON.stringify(args[0]) : `'${args[0]!}'`;
    return { verify: `${quoted} is not a valid flag`, code: 1 };
  }
  if (values.get('version') === 'true') return { stdout: formatVersion(release), code: 0 };
  const fromEnv = readEnvironment(env, 'ETCD', table);
  if (typeof fromEnv === 'string') return { verify: fromEnv, code: 1 };
  const given = new Map([...fromEnv, ...values]);
  given.delete('version');
  const verify = checkFeatureGates(given, 'ETCD_FEATURE_GATES');
  if (verify !== undefined) return { verify, code: 1 };
  const flags = release.hasFeatureGates ? migrateFlags(given) : { values: given, deprecations: [] };
  if ('code' in flags) return flags;
  const unused = describeUnusedVariables(env, fromEnv, values);
  return { ...flags, deprecations: [...flags.deprecations, ...unused] };
}

/** @see etcd pkg/flags/flag.go `verifyEnv`, which exits if a flag shadows a variable */
function describeUnusedVariables(
  env: Environment,
  fromEnv: GivenFlags['values'],
  fromArgs: GivenFlags['values'],
): string[] {
  return Object.keys(env).flatMap((variable) => {
    if (!variable.startsWith('ETCD_') || env[variable] === '') return [];
    const name = variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
    if (!fromEnv.has(name)) return `This lab does not model ${variable}: ignored`;
    const what = `the error for setting both ${variable} and --${name}`;
    return fromArgs.has(name) ? `This lab does not model ${what}: using the flag` : [];
  });
}

function formatVersion({ version, gitSha, goVersion }: EtcdRelease): string {
  return (
    `etcd Version: ${version}\nGit SHA: ${gitSha}\n` +
    `Go Version: ${goVersion}\nGo OS/Arch: linux/amd64\n`
  );
}
