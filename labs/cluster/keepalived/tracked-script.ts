import type { ConfigDraft, InstanceSettings } from './configuration.ts';
import type { Diagnostics } from './diagnostics.ts';
import { NumberParser } from './numbers.ts';

/** A weight of ±254 is accepted, but clamped to ±253. */
const WEIGHT_MAX = 254;

/**
 * Parses a line of `track_script`: a script name and an optional `weight N`.
 *
 * @see keepalived 2.2.7 keepalived/vrrp/vrrp_track.c `alloc_track_script`
 */
export function parseTrackedScript(
  draft: ConfigDraft,
  { name, scripts }: InstanceSettings,
  words: readonly string[],
  diagnostics: Diagnostics,
): void {
  const report = (text: string): void => diagnostics.report(`(${name}) ${text}`);
  const [tracked, option, text, direction] = words;
  const script = draft.scripts.find((other) => other.name === tracked);
  if (script === undefined) return report(`track script ${tracked} not found, ignoring...`);
  if (scripts.some((other) => other.script === script)) {
    return report(`duplicate track_script ${tracked} - ignoring`);
  }
  let { weight, isReverse } = script;
  if (option !== undefined) {
    if (option !== 'weight') return report(`unknown track script option ${option} - ignoring`);
    if (text === undefined) {
      return report(`weight without value specified for track script ${tracked} - ignoring`);
    }
    const value = new NumberParser(diagnostics).signed(text, -WEIGHT_MAX, WEIGHT_MAX);
    if (value === undefined) {
      report(`track script ${tracked}: weight must be between [-253..253] inclusive, ignoring...`);
    } else if (Math.abs(value) === WEIGHT_MAX) {
      report(`weight for ${tracked} cannot be +/-254. Setting to +/-253`);
    }
    if (value !== undefined) weight = Math.sign(value) * Math.min(Math.abs(value), WEIGHT_MAX - 1);
    if (direction === 'reverse' || direction === 'noreverse') isReverse = direction === 'reverse';
    else if (direction !== undefined) {
      report(`unknown track_script ${tracked} weight option ${direction} - ignoring`);
    }
  }
  scripts.push({ script, weight, isReverse });
}
