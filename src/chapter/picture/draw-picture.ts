import { h, type ComponentChild } from 'preact';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import { drawStep } from '../../diagram/index.ts';
import Shapes from '../../diagram/render/Shapes.tsx';
import { layOutRing } from '../../diagram/ring/layout.ts';
import { summarize as summarizeRing } from '../../diagram/ring/ring-state.ts';
import { summarize } from '../../diagram/summary.ts';
import StartRing from '../../lab/first-frame/StartRing.tsx';

export interface Picture {
  readonly svg: ComponentChild;
  readonly height: number;
  /** For screen readers. */
  readonly summary: string;
}

/** A cluster as a step shows it, as tall as it needs to be and with nothing to select. */
export function drawPicture(
  scene: Scene,
  step: StepText | undefined,
  width: number,
  pointed: readonly string[] = [],
): Picture {
  if (!scene.cluster) return drawRing(scene, step, width, pointed);
  const view = step?.view && isDiagramView(step.view) ? step.view : 'architecture';
  const drawing = drawStep(view, scene, { width, height: 0 }, step);
  const highlight = step?.highlight ?? [];
  const svg = h(
    'svg',
    { class: 'q-diagram', viewBox: `0 0 ${drawing.width} ${drawing.height}` },
    h(Shapes, { drawing, highlight, pointed, wrap: (_shape, drawn) => drawn }),
  );
  return { svg, height: drawing.height, summary: summarize(view, drawing) };
}

function drawRing(
  scene: Scene,
  step: StepText | undefined,
  width: number,
  pointed: readonly string[],
): Picture {
  const size = { width, height: width, scale: 1 };
  const members = scene.machines.flatMap(({ name, role }) => (role === 'etcd' ? name : []));
  const steps = step ? [step] : [];
  const ring = h(StartRing, { scene, steps, size, pointed, name: 'picture', isReadOnly: true });
  return {
    svg: h('div', { class: 'q-ring is-figure' }, ring),
    height: layOutRing(members, size).height,
    summary: summarizeRing(scene),
  };
}
