import type { DaemonFlags } from '../../flags/index.ts';

/** Authorization modes that a real server has and the lab skips. */
export const SKIPPED_MODES: readonly string[] = ['ABAC', 'Webhook'];

/** The lab always behaves as if these flags had these values, which aren't upstream's defaults. */
const FIXED: Readonly<Record<string, string>> = {
  'allow-privileged': 'true',
  'service-cluster-ip-range': '10.96.0.0/12',
};

/** Returns warnings for settings that the lab ignores, and for omitted flags listed in `FIXED`. */
export function listUnmodelled(flags: DaemonFlags): string[] {
  const modes = flags
    .list('authorization-mode')
    .filter((mode) => SKIPPED_MODES.includes(mode))
    .map((mode) => `This lab does not model --authorization-mode=${mode}: ignored`);
  const absent = Object.entries(FIXED)
    .filter(([name]) => !flags.isGiven(name))
    .map(([name, value]) => `This lab does not model omitting --${name}: using ${value}`);
  return [...(flags.warning === undefined ? [] : [flags.warning]), ...modes, ...absent];
}
