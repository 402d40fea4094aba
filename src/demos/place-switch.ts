import type { Excerpt } from '../diagram/excerpt/index.ts';

/**
 * The style that puts a switch on its host in each layout, or '' if it has no host. A layout never
 * depends on health, so the places hold for every frame.
 */
export function placeSwitch(
  drawings: readonly (readonly [layout: string, drawing: Excerpt])[],
  control: string,
): string {
  const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;
  return drawings
    .flatMap(([name, { height, switches, width }]) => {
      const [x, y] = switches[control] ?? [];
      return x && y ? `--${name}: ${percent(y / height)} ${percent(1 - x / width)} auto auto` : [];
    })
    .join(';');
}
