/* A link or a saved lab keeps the cluster that its file first got, even if the defaults move. */
import {
  FIRST_GENERATION,
  generationOf,
  isGeneration,
  LATEST_GENERATION,
  versionOf,
} from '../topology/generations.ts';
import type { TopologySpec } from '../topology/spec.ts';
import type { Frontmatter } from './frontmatter.ts';
import { LabFileError } from './markdown-lab.ts';
import { readPin } from './pinned-generation.ts';

/** Empty for a file that is read for the first time. */
export interface SavedCluster {
  readonly version?: string;
  readonly generation?: number;
}

/** The file is fine, but a later release chose its cluster. */
export class NewerReleaseError extends LabFileError {
  constructor(needed: string) {
    super(1, `This lab needs ${needed} from a newer release of the site.`);
  }
}

/**
 * What was saved comes before the file's pin. They differ only if a release that ignored
 * `clusterGeneration` saved it, and then readers' runs are on the saved generation.
 */
export function chooseGeneration({ pin, topology }: Frontmatter, saved: SavedCluster): number {
  if (saved.generation !== undefined) return saved.generation;
  // A file that was saved before there were generations has only a version.
  if (saved.version !== undefined) return FIRST_GENERATION;
  return pin ? readPin(pin, topology) : LATEST_GENERATION;
}

export function withSavedCluster(
  topology: TopologySpec,
  generation: number,
  savedVersion: string | undefined,
): TopologySpec & Required<SavedCluster> {
  if (!isGeneration(generation)) throw new NewerReleaseError('a cluster');
  const cluster = { ...topology, generation };
  const version = savedVersion ?? versionOf(cluster);
  if (generationOf(cluster).kubernetes.includes(version)) return { ...cluster, version };
  throw new NewerReleaseError('a Kubernetes version');
}
