import { h, render } from 'preact';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import StaticDiagram from '../../diagram/render/StaticDiagram.tsx';

/** Draws a scene in the same layout and size as the static figure that it replaces. */
export function drawScene(figure: Element, scene: Scene): void {
  const healthy = [...figure.querySelectorAll<SVGSVGElement>('.when-healthy svg')];
  const shown = healthy.find((svg) => getComputedStyle(svg.parentElement!).display !== 'none');
  const { width, height } = (shown ?? healthy[0]!).viewBox.baseVal;
  const place = figure.querySelector<HTMLElement>('div.when-failed')!;
  place.style.maxWidth = shown ? getComputedStyle(shown.parentElement!).maxWidth : '';
  render(h(StaticDiagram, { scene, view: 'architecture', size: { width, height } }), place);
}
