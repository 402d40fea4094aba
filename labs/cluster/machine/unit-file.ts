import { MILLISECOND, parseSignal, SECOND, type Signal } from '../kernel/index.ts';
import { parseTimeSpan } from './time-span.ts';
import { parseKeys, splitWords, type UnitSource } from './unit-keys.ts';

export type RestartPolicy = 'no' | 'on-success' | 'on-failure' | 'on-abnormal' | 'always';

/** Which processes are signalled on stop. 'mixed' signals the main process, then kills the rest. */
export type KillMode = 'control-group' | 'process' | 'mixed';

/** A parsed unit file, with systemd's defaults filled in. */
export interface UnitFile {
  /** The full unit name, such as `etcd.service`. */
  readonly name: string;
  readonly path: string;
  /** The unit file, then its drop-ins in the order they apply. */
  readonly sources: readonly UnitSource[];
  readonly description: string;
  readonly documentation: readonly string[];
  /** Names of units that this one waits for at boot. */
  readonly after: readonly string[];
  readonly type: 'simple' | 'notify' | 'oneshot';
  /** The service stays active after its process has exited successfully. */
  readonly remainAfterExit: boolean;
  /** The ExecStart= command, with continuation lines joined but variables not yet expanded. */
  readonly execStart: string;
  /** The ExecReload= commands, before variables are expanded. */
  readonly execReload: readonly string[];
  readonly restart: RestartPolicy;
  readonly restartUs: number;
  /** `NAME=value` assignments. */
  readonly environment: readonly string[];
  /** The EnvironmentFile= paths. A leading `-` marks a file as optional. */
  readonly environmentFiles: readonly string[];
  readonly workingDirectory: string;
  readonly startTimeoutUs: number;
  readonly stopTimeoutUs: number;
  readonly killSignal: Signal;
  readonly killMode: KillMode;
  /** Additional exit codes and signal names that count as success. */
  readonly successExitStatus: readonly string[];
  readonly startLimit: { readonly burst: number; readonly intervalUs: number };
  readonly wantedBy: readonly string[];
  /** Parse warnings to log in the journal. */
  readonly warnings: readonly string[];
  /** True if the unit is invalid and can't be started. */
  readonly isBad: boolean;
}

const DEFAULT_TIMEOUT_US = 90 * SECOND;

/**
 * Parses a unit file and its drop-ins.
 *
 * Source: systemd.unit(5), systemd.service(5); defaults of systemd 252
 */
export function parseUnitFile(name: string, sources: readonly UnitSource[]): UnitFile {
  const { values, warnings } = parseKeys(sources);
  const list = (key: string): string[] => (values.get(key) ?? []).flatMap(splitWords);
  const last = (key: string): string | undefined => values.get(key)?.at(-1);
  const span = (keys: readonly string[], fallback: number): number => {
    const value = keys.map(last).find((found) => found !== undefined);
    return value === undefined ? fallback : (parseTimeSpan(value) ?? fallback);
  };
  const execStart = last('ExecStart') ?? '';
  const commands = values.get('ExecStart')?.length ?? 0;
  const isBad = commands !== 1;
  const type = last('Type');
  const tooMany = type === 'oneshot' ? MANY_ONESHOT_COMMANDS : MANY_COMMANDS;
  if (isBad) warnings.push(`${name}: ${commands === 0 ? NO_COMMAND : tooMany}`);
  const restart = last('Restart');
  const killMode = last('KillMode');
  return {
    name,
    path: sources[0]!.path,
    sources,
    description: last('Description') ?? name,
    documentation: list('Documentation'),
    after: list('After'),
    type: type === 'notify' || type === 'oneshot' ? type : 'simple',
    remainAfterExit: /^(1|yes|true|on)$/.test(last('RemainAfterExit') ?? ''),
    execStart,
    execReload: values.get('ExecReload') ?? [],
    restart: isRestartPolicy(restart) ? restart : 'no',
    restartUs: span(['RestartSec'], 100 * MILLISECOND),
    environment: list('Environment'),
    environmentFiles: values.get('EnvironmentFile') ?? [],
    workingDirectory: last('WorkingDirectory') ?? '/',
    startTimeoutUs: span(
      ['TimeoutStartSec', 'TimeoutSec'],
      type === 'oneshot' ? Infinity : DEFAULT_TIMEOUT_US,
    ),
    stopTimeoutUs: span(['TimeoutStopSec', 'TimeoutSec'], DEFAULT_TIMEOUT_US),
    killSignal: parseSignal(last('KillSignal') ?? '') ?? 'SIGTERM',
    killMode: isKillMode(killMode) ? killMode : 'control-group',
    successExitStatus: list('SuccessExitStatus'),
    startLimit: {
      burst: Number(last('StartLimitBurst') ?? 5),
      intervalUs: span(['StartLimitIntervalSec', 'StartLimitInterval'], 10 * SECOND),
    },
    wantedBy: list('WantedBy'),
    warnings,
    isBad,
  };
}

const NO_COMMAND = 'Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.';
const MANY_ONESHOT_COMMANDS = 'This lab does not model more than one ExecStart=. Refusing.';
const MANY_COMMANDS =
  'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot ' +
  'services. Refusing.';

function isRestartPolicy(text: string | undefined): text is RestartPolicy {
  return ['no', 'on-success', 'on-failure', 'on-abnormal', 'always'].includes(text ?? '');
}

function isKillMode(text: string | undefined): text is KillMode {
  return ['control-group', 'process', 'mixed'].includes(text ?? '');
}
