import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { TextVariants } from '../shapes/text.ts';

type ShortForm = (zone: string) => string;

/** How many of a name's first letters make it recognizable. */
const START_LENGTH = 4;

/** For `us-east-1a`: `east-1a` and `1a`. For `paris-dc`: `paris`. */
const PARTS: readonly ShortForm[] = [
  (zone) => zone.replace(/^[^-]*-/, ''),
  (zone) => zone.replace(/^.*-/, ''),
  (zone) => zone.replace(/-.*$/, ''),
];

/** The `a` of `us-east-1a` or the `1` of `dc1`, or else the first letter. */
const LETTERS: readonly ShortForm[] = [
  (zone) => zone.slice(/([\d-][a-z]|\d)$/i.test(zone) ? -1 : 0).slice(0, 1),
  (zone) => zone.slice(0, 1),
];

/** A zone's name, then shorter forms that still tell the zones apart, down to one character. */
export function zoneWording({ machines }: Scene, zone: string): TextVariants {
  const zones = [...new Set(machines.flatMap((host) => host.zone ?? []))].sort();
  const isDistinct = (form: ShortForm): boolean => new Set(zones.map(form)).size === zones.length;
  const letter = LETTERS.find(isDistinct)?.(zone) ?? String(zones.indexOf(zone) + 1);
  const start = zone.slice(0, START_LENGTH);
  const isOwnStart = zones.filter((other) => other.startsWith(start)).length === 1;
  const abbreviated = isOwnStart && start !== zone ? [start] : [];
  return [zone, ...PARTS.filter(isDistinct).map((form) => form(zone)), ...abbreviated, letter];
}
