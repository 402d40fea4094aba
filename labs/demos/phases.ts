/* Chooses a demo's sentence: its own while that's true, and otherwise the general one. */
import { holdAll, requests, type Fact } from '../observers/account/facts.ts';
import type { Target } from '../observers/account/verdict.ts';
import type { Scene } from '../observers/scene-shape.ts';
import type { Demo, DemoState, MonitorName, Phase } from './demo.ts';
import { describeInGeneral } from './general-sentence.ts';

export const TARGETS: Readonly<Record<MonitorName, Target>> = {
  api: 'api',
  write: 'api',
  app: 'app',
  ip: 'app',
  name: 'dns',
};

export function choosePhase(demo: Demo, state: DemoState): Phase {
  const own = demo.phases.find(
    ({ after, asserts }) => after?.(state) !== false && isTrueOf(demo, state.scene, asserts),
  );
  return own ?? describeInGeneral(state.scene, listTargets(demo), demo.draws.type === 'overview');
}

/** A sentence that's silent about a client would be taken to mean that its requests work. */
export function isTrueOf(demo: Demo, scene: Scene, asserts: readonly Fact[]): boolean {
  const implied = listTargets(demo)
    .filter((target) => !asserts.some((fact) => isAbout(fact, target)))
    .map((target) => requests(target, 'works'));
  return holdAll(scene, [...implied, ...asserts]);
}

export function formatPhase({ text }: Pick<Phase, 'text'>, scene: Scene): string {
  return typeof text === 'string' ? text : text(scene);
}

function listTargets({ monitors = [] }: Demo): Target[] {
  return [...new Set(monitors.map((name) => TARGETS[name]))];
}

function isAbout(fact: Fact, target: Target): boolean {
  return fact.kind === 'requests' && fact.target === target;
}
