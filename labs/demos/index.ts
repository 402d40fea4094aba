/*
 * The demos. Each page of content/answers/ has a file, and `/start/` has two: one that adds the
 * components, and one that makes them highly available. The components' pages share another.
 * `/rules/` has a folder.
 *
 * A demo declares a playground, a few controls, an experiment and what to draw (demo.ts). It
 * scripts no outcome: each of its phases lists the facts that it asserts, and is shown only while
 * they hold (phases.ts).
 * labs/host/demo/ runs and records demos, src/demos/ plays them, and tests/demos/ checks each
 * page's claims.
 */
import { addingComponents } from './adding-components.ts';
import { addingReplicas, bothTopologies } from './adding-replicas.ts';
import { controlPlaneDown } from './control-plane-down.ts';
import { deadNode } from './dead-node.ts';
import type { Demo } from './demo.ts';
import { etcdSplitBrain } from './etcd-split-brain.ts';
import type { Figure } from './figure.ts';
import { frontPage } from './front-page.ts';
import { kubectlApply } from './kubectl-apply.ts';
import { operator } from './operator.ts';
import { requestToPod } from './request-to-pod.ts';
import { ruleDemos } from './rules/index.ts';
import { sameFailures } from './same-failures.ts';
import { stackedOrExternal } from './stacked-or-external-etcd.ts';
import { stoppingComponents } from './stopping-components.ts';
import { twoControlPlaneNodes } from './two-control-plane-nodes.ts';
import { twoZones } from './two-zones.ts';

export const demos: readonly Demo[] = [
  ...controlPlaneDown,
  ...twoControlPlaneNodes,
  ...stackedOrExternal,
  ...twoZones,
  ...etcdSplitBrain,
  ...kubectlApply,
  ...deadNode,
  ...requestToPod,
  ...addingComponents,
  ...addingReplicas,
  ...sameFailures.panels.map(({ demo }) => demo),
  ...stoppingComponents,
  frontPage,
  operator,
  ...ruleDemos,
];

const pairs = [bothTopologies, sameFailures];

export const figures: readonly Figure[] = [
  ...pairs,
  ...demos
    .filter((demo) => !pairs.some(({ panels }) => panels.some((panel) => panel.demo === demo)))
    .map((demo) => ({ id: demo.id, goal: demo.goal, panels: [{ demo }] })),
];

export function findFigure(id: string): Figure {
  const figure = figures.find((known) => known.id === id);
  if (figure === undefined) throw new Error(`there is no demo '${id}' in labs/demos/`);
  return figure;
}

export function findDemo(id: string): Demo {
  const demo = demos.find((one) => one.id === id);
  if (demo === undefined) throw new Error(`there is no demo '${id}' in labs/demos/`);
  return demo;
}
