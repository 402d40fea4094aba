/* Whose progress is being read: this browser's, or that in a colleague's file. */
import { readResults, type IncidentResult } from './incident-results.ts';
import { listStartedLabs, readEdition, readProgress } from './passed-steps.ts';
import type { Progress } from './progress-data.ts';

export interface ProgressSource {
  readonly labs: () => readonly string[];
  readonly steps: (lab: string) => readonly string[];
  readonly edition: (lab: string) => number;
  readonly results: (incident: string) => readonly IncidentResult[];
}

export const ownProgress: ProgressSource = {
  labs: listStartedLabs,
  steps: readProgress,
  edition: readEdition,
  results: readResults,
};

export function sourceOf({ editions = {}, incidents, labs }: Progress): ProgressSource {
  const find = <T>(values: Readonly<Record<string, T>>, name: string): T | undefined =>
    Object.hasOwn(values, name) ? values[name] : undefined;
  return {
    labs: () => Object.keys(labs),
    steps: (lab) => find(labs, lab) ?? [],
    edition: (lab) => find(editions, lab) ?? 1,
    results: (incident) => find(incidents, incident) ?? [],
  };
}
