/*
 * The diagram's three views. Each is a pure function from a scene and a size to shapes, so the live
 * diagram, the figures and the tests share them. README.md has the notation.
 */
import type { Scene } from '../../labs/host/protocol/protocol.ts';
import type { ViewName } from '../../labs/lessons/kit/definition/steps.ts';
import { drawArchitecture } from './architecture/index.ts';
import { drawNetwork } from './network/index.ts';
import type { Size } from './shapes/geometry.ts';
import type { Drawing } from './shapes/shapes.ts';
import { drawWorkloads } from './workloads/index.ts';

/** Any narrower, and the views have no room for their labels. */
export const WIDTH_MIN = 284;

const VIEWS = { architecture: drawArchitecture, workloads: drawWorkloads, network: drawNetwork };

/**
 * Draws a Kubernetes cluster. The drawing is taller than `size` if the cluster doesn't fit.
 * `focus` names the objects to show first when there isn't room for all: `Service/shop`.
 */
export function drawView(
  view: ViewName,
  scene: Scene,
  { width, height }: Size,
  focus: readonly string[] = [],
): Drawing {
  if (!scene.cluster) throw new Error('This scene has no Kubernetes cluster to draw.');
  return VIEWS[view](scene, scene.cluster, { width: Math.max(WIDTH_MIN, width), height }, focus);
}
