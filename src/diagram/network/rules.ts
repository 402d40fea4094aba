import type { ServiceState } from '../../../labs/host/protocol/protocol.ts';
import { qualifiedName } from '../appearance/format.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { boxWith, type Appearance } from '../shapes/appearance.ts';
import { rect, right, type Rect } from '../shapes/geometry.ts';
import type { Box, Text, Tone } from '../shapes/shapes.ts';
import { fitText, ICON_WIDTH, textWidth, type TextSpec } from '../shapes/text.ts';
import { compareRules } from './rule-drift.ts';

const LINE = 14;
const INSET = 6;
const TILE = 26;
const TILED_WIDTH = 200;
const SPACE = 8;
const COUNT_WIDTH = 30;

/** One node's iptables rules for a Service: the pod IPs that its ClusterIP is translated to. */
export function drawRules(
  index: ClusterIndex,
  service: ServiceState,
  node: string,
  area: Rect,
): Box {
  const name = qualifiedName(service);
  const targets = service.rules[node];
  const stale = new Set(compareRules(service, node).stale);
  const { problem, tone } = ruleState(index, service, node);
  const entries = (targets ?? [])
    .toSorted((a, b) => Number(stale.has(b)) - Number(stale.has(a)))
    .map((ip): TextSpec => ({
      wording: [ip],
      ...(stale.has(ip) && { icon: 'cross', tone }),
    }));
  const none = targets ? 'no endpoints: reject' : service.clusterIP ? 'no rule' : 'none needed';
  const appearance: Appearance = {
    name: [`iptables rules for ${name} on ${node}`],
    details: [[entries.length > 0 ? summarize(targets!) : none], ...(problem ? [[problem]] : [])],
    tone,
    target: { type: 'rules', node, namespace: service.namespace, name: service.name },
  };
  const rows = Math.max(1, Math.min(entries.length, Math.floor((area.height - 2) / LINE) - 1));
  const top = area.y + (area.height - (rows + 1) * LINE) / 2;
  const hasTile = area.width >= TILED_WIDTH && area.height >= TILE + 2 * INSET;
  const left = hasTile ? TILE + 2 * INSET : INSET;
  const line = (at: number): Rect =>
    rect(area.x + left, top + at * LINE, area.width - left - INSET, LINE);
  const titles = [`iptables rules for ${name}`, `iptables: ${name}`, name];
  const wording = problem ? titles.map((title) => `${title} · ${problem}`) : titles;
  const lines = Array.from({ length: rows }, (_, at) => line(at + 1));
  const box = boxWith('plain', area, appearance, [
    fitText(line(0), { wording, style: 'name' }),
    ...flow(entries.length > 0 ? entries : [{ wording: [none] }], lines),
  ]);
  const tile = rect(area.x + INSET, area.y + (area.height - TILE) / 2, TILE, TILE);
  return hasTile ? { ...box, tile: { ...tile, icon: 'rules' } } : box;
}

/**
 * How to show a node's rules. They lag briefly after every change, so outdated rules aren't shown
 * as a fault while kube-proxy is working.
 */
export function ruleState(
  index: ClusterIndex,
  service: ServiceState,
  node: string,
): { readonly tone: Tone; readonly problem?: string } {
  const { problem } = compareRules(service, node);
  if (!index.host(node)?.isOn) return { tone: 'off' };
  if (index.component(node, 'kube-proxy').status === 'absent') return { tone: 'absent' };
  if (!problem) return { tone: 'normal' };
  const [watch] = index.connections({ host: node, name: 'kube-proxy' });
  return watch?.status === 'ok'
    ? { tone: 'pending', problem: 'out of date' }
    : { tone: 'degraded', problem };
}

function summarize(targets: readonly string[]): string {
  const rest = targets.length - 5;
  return targets.slice(0, 5).join(', ') + (rest > 0 ? ` and ${rest} more` : '');
}

/**
 * Lays out one entry per line if there are enough lines. Otherwise entries share lines, and any
 * that still don't fit are replaced by a count.
 */
function flow(entries: readonly TextSpec[], lines: readonly Rect[]): Text[] {
  if (entries.length <= lines.length) return entries.map((entry, at) => fitText(lines[at]!, entry));
  const texts: Text[] = [];
  for (const line of lines) {
    let x = line.x;
    while (texts.length < entries.length) {
      const entry = entries[texts.length]!;
      const width = textWidth(entry.wording[0]!, 'detail') + (entry.icon ? ICON_WIDTH : 0);
      const mayOverflow = line === lines.at(-1) && texts.length < entries.length - 1;
      if (x + width + (mayOverflow ? COUNT_WIDTH : 0) > right(line)) break;
      texts.push(fitText({ ...line, x, width }, entry));
      x += width + SPACE;
    }
    const rest = entries.length - texts.length;
    if (line === lines.at(-1) && rest > 0)
      texts.push(
        fitText({ ...line, x: x - 3, width: right(line) - x + 6 }, { wording: [`+${rest}`] }),
      );
  }
  return texts;
}
