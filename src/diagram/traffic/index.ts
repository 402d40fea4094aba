/* The drawings of the recorded figures, and the route of a request through one. */
import type { FigureLayout, PanelFrame } from '../../../labs/host/protocol/figure.ts';
import type { Route } from '../ring/geometry.ts';
import { drawBalancing } from './balancer.ts';
import { drawEtcdTopology } from './etcd-topology.ts';
import { CLIENT, type TrafficDrawing } from './parts.ts';

export type { TrafficDrawing };

/** The widths that each layout is drawn at, by the class that demo.css shows it for. */
export const TRAFFIC_WIDTHS: Readonly<Record<FigureLayout, Readonly<Record<string, number>>>> = {
  balancer: { narrow: 326, medium: 400, wide: 580 },
  // Two of these are side by side where there's room.
  etcd: { only: 318 },
};

export function drawTraffic(
  layout: FigureLayout,
  frame: PanelFrame,
  title: string,
  width: number,
): TrafficDrawing {
  return layout === 'balancer'
    ? drawBalancing(frame, width)
    : drawEtcdTopology(frame, title, width);
}

/** The wires that a request used, in order. They end before the first hop that isn't drawn. */
export function listWires({ routes }: TrafficDrawing, hops: readonly string[]): Route[] {
  const wires: Route[] = [];
  for (const [at, hop] of hops.entries()) {
    const route = routes.find(({ from, to }) => from === (hops[at - 1] ?? CLIENT) && to === hop);
    if (route === undefined) break;
    wires.push(route.points.map(([x, y]) => ({ x, y })));
  }
  return wires;
}

/** A wire may leave a box on another side than the last one entered, so a dot turns inside. */
export function joinWires(wires: readonly Route[]): Route {
  return wires.flatMap((wire, at) => {
    const before = wires[at - 1];
    if (before === undefined) return wire;

    const end = before.at(-1)!;
    const start = wire[0]!;
    const entersSideways = before.at(-2)!.y === end.y;
    const y = entersSideways ? end.y : (end.y + start.y) / 2;
    return [{ x: end.x, y }, { x: start.x, y }, ...wire];
  });
}
