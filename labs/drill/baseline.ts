import type { Baseline, HealthyWorkload } from '../designer/results.ts';
import {
  formatWorkload,
  type Unjudged,
  type WorkloadName,
  type Workloads,
} from '../designer/workloads.ts';
import type { DrillCluster } from './drill-cluster.ts';
import { findDoubts } from './placement-doubts.ts';

/** Sorts the workloads into those with a verdict, and those with none or only a partial one. */
export function findBaseline(
  lab: DrillCluster,
  workloads: Workloads,
  servingNodesOf: (workload: WorkloadName) => string[],
): Baseline {
  const { availability = [] } = lab.readState();
  const judged: HealthyWorkload[] = [];
  const unjudged: Unjudged[] = [];
  const doubts = findDoubts(lab.design, workloads);
  for (const workload of workloads.names) {
    const what = formatWorkload(workload);
    if (workloads.unjudged.some((one) => one.what === what)) continue;
    const state = availability.find((one) => formatWorkload(one) === what);
    const nodes = servingNodesOf(workload).toSorted();
    const reason = state?.waitingFor ? `: ${state.waitingFor}` : '';
    const doubt = doubts.find((one) => one.what === what);
    if (doubt && (state || nodes.length > 0)) {
      const observed = nodes.length > 0 ? '' : `It never became ready${reason}. `;
      unjudged.push({ what, why: observed + doubt.why });
      continue;
    }
    if (nodes.length > 0) judged.push({ workload, desired: state?.desired ?? nodes.length, nodes });
    if (state === undefined) {
      if (nodes.length === 0)
        unjudged.push({ what, why: explainRefusal(lab.setupOutput, workload) });
    } else if (state.desired === 0) unjudged.push({ what, why: `It has no replicas${reason}.` });
    else if (nodes.length === 0) unjudged.push({ what, why: `It never became ready${reason}.` });
    else if (nodes.length < state.desired) {
      const why =
        `Only ${nodes.length} of its ${state.desired} replicas became ready${reason}. ` +
        'The results count only those.';
      unjudged.push({ what, why });
    }
  }
  return { judged, unjudged };
}

function explainRefusal(output: string, { name }: WorkloadName): string {
  const line = output
    .split('\n')
    .find((one) => one.includes(`"${name}"`) && !one.startsWith('Warning'));
  const message = line?.replace(/^Error from server \(\w+\): (error when creating "[^"]*": )?/, '');
  return message ? `The API server refused it: ${message}` : 'The API server refused it.';
}
