/*
 * The output of `quorate drill --output json`, which docs/cli.md describes. Scripts depend on it,
 * so each field is listed here. Adding one is compatible; anything else needs a new `version`.
 */
import { findingsOf } from '../findings.ts';
import type { ApiImpact, Drill, FailureResult } from '../results.ts';
import { formatWorkload } from '../workloads.ts';
import { assumptionsOf, isFinished, summaryOf, unjudgedOf } from './text.ts';

export function formatJsonReport(drill: Drill): string {
  const { design, results, workloads } = drill;
  const report = {
    version: 1,
    finished: isFinished(drill),
    summary: summaryOf(drill),
    cluster: design,
    findings: findingsOf(drill).map(({ advice, level, results: causes, title }) => ({
      level,
      title,
      advice,
      failures: causes.map(({ failure }) => failure.id),
    })),
    failures: results.map(describeResult),
    workloads: (results[0]?.baseline.judged ?? []).map(({ nodes, workload }) => ({
      workload: formatWorkload(workload),
      nodes,
    })),
    unjudged: unjudgedOf(drill).map(({ only, what, why }) => ({
      what,
      why,
      ...(only && { only }),
    })),
    warnings: workloads?.warnings ?? [],
    assumptions: assumptionsOf(drill),
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
}

function describeResult(result: FailureResult): object {
  const describe = ({ seconds, verdict }: ApiImpact): object => ({
    verdict,
    seconds: verdict === 'down' ? null : seconds,
  });
  return {
    id: result.failure.id,
    title: result.failure.title,
    lost: result.lost,
    reads: describe(result.reads),
    writes: describe(result.writes),
    why: result.why,
    workloads: result.workloads.map(({ effect, hasNoRoom, seconds, why, workload }) => ({
      workload: formatWorkload(workload),
      effect,
      seconds: seconds ?? null,
      noRoom: hasNoRoom ?? false,
      why,
    })),
    blockedDrains: result.blockedDrains.map(({ budget, node, why }) => ({ node, budget, why })),
  };
}
