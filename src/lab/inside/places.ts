/* Which Inside view belongs to a part of the diagram, or to a hop of a trace. */
import type { HopEffect, TraceHop } from '../../../labs/host/protocol/protocol.ts';
import type { InsideName } from '../../../labs/lessons/kit/definition/steps.ts';
import type { Target } from '../../diagram/target.ts';
import type { InsidePlace } from '../../diagram/diagram-state.ts';
import { VIEWS } from './views.ts';

const EFFECTS: Readonly<Partial<Record<HopEffect, InsideName>>> = {
  store: 'etcd',
  notify: 'kubelet',
  start: 'kubelet',
  stop: 'kubelet',
};

export function placeOfTarget(target: Target): InsidePlace | undefined {
  if (target.type === 'rules') return { view: 'rules', host: target.node };
  if (target.type === 'pod')
    return {
      view: 'kubelet',
      subject: `${target.namespace}/${target.name}`.replace(/^default\//, ''),
    };
  if (target.type !== 'component') return undefined;
  const view = VIEWS.find(({ component }) => component === target.name)?.view;
  const isOnNode = view === 'kubelet' || view === 'rules';
  return view && { view, ...(isOnNode && { host: target.host }) };
}

export function placeOfHop({ actor, effect, path, requests }: TraceHop): InsidePlace | undefined {
  const view = effect && EFFECTS[effect];
  if (view) return { view };
  if (requests[0]?.startsWith('DNAT')) return { view: 'rules' };
  const [place] = [actor, path.at(-1)!].flatMap((point) =>
    point.type === 'pod' ? [] : (placeOfTarget(point) ?? []),
  );
  return place;
}
