/* Reads a KubeSchedulerConfiguration. Source: cmd/kube-scheduler/app/options */
import {
  decodeConfigFile,
  describeIgnoredFields,
  describeRepeatedKey,
  type ConfigSchema,
} from '../flags/config-file.ts';
import { checkDuration } from '../flags/index.ts';
import type { FileReader } from '../machine/index.ts';
import { SCHEDULER_NAME } from './scheduler.ts';

export interface SchedulerConfig {
  /** The file's leader election settings as flags. Flags on the command line override them. */
  readonly flags: readonly string[];
  /** The file's kubeconfig path. It overrides `--kubeconfig`, even when empty. */
  readonly kubeconfig: string;
  readonly schedulerNames: readonly string[];
  readonly warnings: readonly (string | undefined)[];
}

interface Profile {
  readonly schedulerName?: string;
}

const electionFlags: Readonly<Record<string, string>> = {
  'leaderElection.leaderElect': 'leader-elect',
  'leaderElection.leaseDuration': 'leader-elect-lease-duration',
  'leaderElection.renewDeadline': 'leader-elect-renew-deadline',
  'leaderElection.retryPeriod': 'leader-elect-retry-period',
  'leaderElection.resourceName': 'leader-elect-resource-name',
  'leaderElection.resourceNamespace': 'leader-elect-resource-namespace',
};

const schema: ConfigSchema = {
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  scheme: 'pkg/scheduler/apis/config/scheme/scheme.go:30',
  simulated: `clientConnection.kubeconfig profiles ${Object.keys(electionFlags).join(' ')}`,
  ignored: `clientConnection.acceptContentTypes clientConnection.burst=100
    clientConnection.contentType clientConnection.qps=50 delayCacheUntilActive
    enableContentionProfiling enableProfiling extenders leaderElection.resourceLock=leases
    parallelism=16 percentageOfNodesToScore podInitialBackoffSeconds=1 podMaxBackoffSeconds=10`,
};

const profileFields = ['schedulerName', 'percentageOfNodesToScore', 'plugins', 'pluginConfig'];

/** On failure, returns the message that the scheduler exits with. */
export function readConfig({ files }: FileReader, path: string): SchedulerConfig | string {
  const text = files.read(path);
  if (text === undefined) return `open ${path}: no such file or directory`;
  const file = decodeConfigFile(text, schema);
  if (typeof file === 'string') return file;
  if (file.strictError) return file.strictError;
  const listed = file.values.get('profiles');
  const profiles: Profile[] =
    Array.isArray(listed) && listed.length > 0 ? listed.map(Object) : [{}];
  const invalid = validateProfiles(profiles);
  if (invalid) return invalid;
  const flags: string[] = [];
  for (const [field, flag] of Object.entries(electionFlags)) {
    if (!file.values.has(field)) continue;
    const value = String(file.values.get(field));
    const badDuration = /Duration|Deadline|Period/.test(field) && checkDuration(value);
    if (badDuration) return badDuration;
    flags.push(`--${flag}=${value}`);
  }
  const ignored = profiles.flatMap((profile, at) =>
    Object.keys(profile)
      .filter((key) => key !== 'schedulerName')
      .map((key) => `profiles[${at}].${key}`),
  );
  return {
    flags,
    kubeconfig: String(file.values.get('clientConnection.kubeconfig') ?? ''),
    schedulerNames: profiles.map(({ schedulerName = SCHEDULER_NAME }) => schedulerName),
    warnings: [describeIgnoredFields([...file.ignored, ...ignored]), describeRepeatedKey(text)],
  };
}

function validateProfiles(profiles: readonly Profile[]): string | undefined {
  for (const [at, profile] of profiles.entries()) {
    const unknown = Object.keys(profile).find((key) => !profileFields.includes(key));
    if (unknown) return `strict decoding error: unknown field "profiles[${at}].${unknown}"`;
    if (profiles.length > 1 && !profile.schedulerName) {
      return `profiles[${at}].schedulerName: Required value`;
    }
  }
  return undefined;
}
