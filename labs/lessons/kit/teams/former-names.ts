/**
 * The topology builders that `#course/lab` exports. Earlier releases called the `profile` field
 * `outfit`, so these builders accept either name, and their results have both.
 */
import * as spec from '../../../topology/spec.ts';
import type { LabView } from '../definition/lesson.ts';
import { withProfile, type ProfileOrOutfit } from '../definition/steps.ts';

export type TeamTopology = ProfileOrOutfit<spec.TopologySpec>;

/** `programs` is optional, because a team's check from before it existed may build its own view. */
export type TeamView = Omit<LabView, 'programs'> & Partial<Pick<LabView, 'programs'>>;
export type TeamCheck = (view: TeamView) => string | undefined;

type WithOutfit = spec.TopologySpec & { readonly outfit: spec.ProfileName };

/** `outfit` isn't enumerable, so that a spread copy can override either name. */
function addOutfit(topology: spec.TopologySpec): WithOutfit {
  return Object.defineProperty(topology, 'outfit', { value: topology.profile }) as WithOutfit;
}

function builder<Args extends unknown[]>(build: (...args: Args) => spec.TopologySpec) {
  return (...args: Args): WithOutfit => addOutfit(build(...args));
}

function modifier<Args extends unknown[]>(
  modify: (topology: spec.TopologySpec, ...args: Args) => spec.TopologySpec,
) {
  return (topology: TeamTopology, ...args: Args): WithOutfit =>
    addOutfit(modify(withProfile(topology), ...args));
}

export const etcdTopology = builder(spec.etcdTopology);
export const externalTopology = builder(spec.externalTopology);
export const stackedTopology = builder(spec.stackedTopology);
export const virtualTopology = builder(spec.virtualTopology);
export const zonedTopology = builder(spec.zonedTopology);
export const withFiles = modifier(spec.withFiles);
export const withCoreDns = modifier(spec.withCoreDns);
export const withSetup = modifier<string[]>(spec.withSetup);
