/* How far the reader is with a lab or an incident, for learning paths and the progress page. */
import type { IncidentResult } from './incident-results.ts';
import { findNewSteps } from './new-steps.ts';
import { hasPassed } from './passed-steps.ts';
import type { LabOutline } from './outline.ts';
import { ownProgress, type ProgressSource } from './progress-source.ts';
import { plural } from '../ui/plural.ts';

export interface ProgressCount {
  readonly done: number;
  /** Without the open steps whose experiment the reader did in Essentials. */
  readonly total: number;
  /** Steps added since the reader finished the lab. Guided ones aren't in `total`. */
  readonly added?: number;
}

export const isComplete = ({ done, total }: ProgressCount): boolean => total > 0 && done === total;

/** Groups a chapter's labs for display. The chapter is finished once the first group is. */
export function groupLabs(labs: readonly LabOutline[]): LabOutline[][] {
  const first = labs.filter((lab, at) => at === 0 || lab.joinsFirst);
  return [first, ...labs.filter((lab) => !first.includes(lab)).map((lab) => [lab])];
}

export function countSteps(
  labs: readonly LabOutline[],
  kind: 'guided' | 'unguided',
  source: ProgressSource = ownProgress,
): ProgressCount {
  const count = (select: (lab: LabOutline) => readonly string[]): number =>
    labs.flatMap((lab) => lab[kind].filter((id) => select(lab).includes(id))).length;
  const added = count((lab) => findNewSteps(lab, source));
  return {
    done: count((lab) => source.steps(lab.id)),
    total:
      count((lab) => lab[kind]) -
      (kind === 'guided' ? added : 0) -
      count((lab) => findOpenRepeats(lab, source)),
    ...(added > 0 && { added }),
  };
}

function findOpenRepeats(lab: LabOutline, source: ProgressSource): string[] {
  const counted = [...source.steps(lab.id), ...findNewSteps(lab, source)];
  return lab.guided.filter(
    (id) => hasPassed(lab.originals?.[id], source.steps) && !counted.includes(id),
  );
}

/** Describes the attempt that needed the least help. Empty if there is no result. */
export function describeResults(results: readonly IncidentResult[]): string {
  if (results.length === 0) return '';
  const unaided = results.filter(({ isSolutionShown }) => !isSolutionShown);
  if (unaided.length === 0) return 'Resolved with the solution';
  const hints = unaided.reduce((fewest, result) => Math.min(fewest, result.hints), Infinity);
  if (hints === 0) return 'Resolved without hints';
  return `Resolved with ${plural(hints, 'hint')}`;
}
