/* A link or a saved lab keeps the cluster that its file first got, even if the defaults move. */
import {
  FIRST_GENERATION,
  generationOf,
  isGeneration,
  LATEST_GENERATION,
  versionOf,
} from '../topology/generations.ts';
import type { TopologySpec } from '../topology/spec.ts';
import { LabFileError } from './markdown-lab.ts';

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

export function withSavedCluster(
  topology: TopologySpec,
  { generation: saved, version: savedVersion }: SavedCluster,
): TopologySpec & Required<SavedCluster> {
  // A file that was saved before there were generations has only a version.
  const generation = saved ?? (savedVersion === undefined ? LATEST_GENERATION : FIRST_GENERATION);
  if (!isGeneration(generation)) throw new NewerReleaseError('a cluster');
  const cluster = { ...topology, generation };
  const version = savedVersion ?? versionOf(cluster);
  if (generationOf(cluster).kubernetes.includes(version)) return { ...cluster, version };
  throw new NewerReleaseError('a Kubernetes version');
}
