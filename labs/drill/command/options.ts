/* The options of `quorate drill`, and what `--fail-on` decides. */
import { parseArgs } from 'node:util';
import { hostsOf, zonesOf, type Design } from '../../designer/design.ts';
import { LEVELS, type Level } from '../../designer/failures.ts';
import { findingsOf, idOf, isAccepted } from '../../designer/findings.ts';
import { unjudgedOf } from '../../designer/report/text.ts';
import type { Drill } from '../../designer/results.ts';
import { runningPlacementsOf } from '../../designer/running-cluster.ts';
import { formatWorkload } from '../../designer/workloads.ts';

export interface Options {
  /** Files, folders and `-`. */
  readonly paths: readonly string[];
  readonly hasNoManifests: boolean;
  readonly cluster: string | undefined;
  readonly output: 'markdown' | 'json';
  readonly failOn: Level | undefined;
  /** Kinds, and objects as `KIND/NAMESPACE/NAME`, in lower case. */
  readonly allowed: readonly string[];
  /** The ids of known findings. */
  readonly accepted: readonly string[];
}

/** A mistake in the arguments, or in a file that they name. */
export class InputError extends Error {}

const options = {
  accept: { type: 'string', multiple: true },
  'allow-unjudged': { type: 'string', multiple: true },
  cluster: { type: 'string' },
  'fail-on': { type: 'string' },
  help: { type: 'boolean', short: 'h' },
  'no-manifests': { type: 'boolean' },
  output: { type: 'string', short: 'o' },
} as const;

export function formatUsage(call: string): string {
  return `Usage: ${call} [MANIFESTS...] [OPTIONS]

Simulates the loss of each host and zone, partitions and maintenance, and reports what happens to
the API and your workloads. MANIFESTS are YAML or JSON files, folders, or - for standard input:

    helm template ./chart | ${call} - --fail-on host

  --cluster CLUSTER       A name such as external-3-3-6-3-zones-vip, a YAML or Markdown file with a
                          \`cluster:\` block, or a designer URL. The default has three control plane
                          nodes, six workers and two load balancers, in three zones.
  -o, --output FORMAT     markdown (the default) or json
  --fail-on LEVEL         Exit with 1 for a finding at this level or an earlier one: host, zone or
                          maintenance. Anything that wasn't judged also fails.
  --accept LIST           Known findings that don't fail, such as host:Deployment/shop/admin. A
                          failing drill prints these ids.
  --allow-unjudged LIST   What may go unjudged, such as Job,Prometheus/monitoring/k8s,hostPath
  --no-manifests          Test only the cluster, and don't read standard input

The exit code is 2 for invalid arguments or input, and 3 if a failure couldn't be simulated.
`;
}

export function readOptions(args: readonly string[], call: string): Options | 'help' {
  const fail = (message: string): never => {
    throw new InputError(`${message}\nRun \`${call} --help\` for usage.`);
  };
  const oneOf = <T extends string>(name: string, value: string, known: readonly T[]): T =>
    known.find((one) => one === value) ??
    fail(`Invalid --${name} "${value}". Use one of: ${known.join(', ')}.`);
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    return fail(`${(error as Error).message.split(/\. |\.?\n/)[0]}.`);
  }
  const { positionals: paths, values } = parsed;
  const { cluster, 'fail-on': level, 'no-manifests': hasNoManifests = false } = values;
  if (values.help) return 'help';
  if (hasNoManifests && paths.length > 0) fail(`--no-manifests conflicts with '${paths[0]}'.`);
  const allowed = (values['allow-unjudged'] ?? []).flatMap((list) => list.split(','));
  const accepted = (values.accept ?? []).flatMap((list) => list.match(/[^\s,]+/g) ?? []);
  const invalid = accepted.find((id) => !/^(?:host|zone|maintenance):./i.test(id));
  if (invalid !== undefined) {
    fail(`Invalid --accept "${invalid}". Use a finding’s id, such as host:Deployment/shop/admin.`);
  }
  return {
    accepted,
    paths,
    hasNoManifests,
    cluster,
    output: oneOf('output', values.output ?? 'markdown', ['markdown', 'json']),
    failOn: level === undefined ? undefined : oneOf('fail-on', level, LEVELS),
    allowed: allowed.map((one) => one.trim().toLowerCase()),
  };
}

/** @param what such as `Job shop/report` */
export function isAllowed(what: string, allowed: Options['allowed']): boolean {
  const id = what.toLowerCase().replace(' ', '/');
  return allowed.includes(id) || allowed.includes(id.split('/')[0]!);
}

/** Says why a finished drill fails `--fail-on`. Returns undefined if it passes. */
export function explainFailure(
  drill: Drill,
  { allowed, failOn }: Pick<Options, 'allowed' | 'failOn'>,
): string | undefined {
  if (failOn === undefined) return undefined;
  const findings = findingsOf(drill).filter(
    (one) => LEVELS.indexOf(one.level) <= LEVELS.indexOf(failOn) && !isAccepted(drill, one),
  );
  const unjudged = unjudgedOf(drill).filter(({ what }) => !isAllowed(what, allowed));
  const zoneless = failOn === 'host' ? [] : listZoneless(drill, allowed);
  const reasons = [
    ...findings.map(({ title }) => title),
    ...unjudged.map(({ what, why }) => `${what} wasn’t judged. ${why}`.trim()),
    ...zoneless,
  ];
  if (reasons.length === 0) return undefined;
  return [
    [`The drill fails --fail-on ${failOn}:`, ...reasons].join('\n  '),
    ...(findings.length > 0 ? ['To accept a known finding, add its option:'] : []),
    ...findings.map((finding) => `  --accept ${idOf(finding)}`),
    ...(unjudged.length > 0 ? ['To accept what wasn’t judged, use --allow-unjudged.'] : []),
  ].join('\n');
}

/** Allowing a dump's kinds only waives their recovery, so it takes a workload's own name. */
function listZoneless({ design, workloads }: Drill, allowed: Options['allowed']): string[] {
  if (zonesOf(design).length === 0) return [];
  return runningPlacementsOf(workloads).flatMap(({ hasZones, losses, nodes, workload }) => {
    const id = formatWorkload(workload).replace(' ', '/');
    const isKnown = hasZones || losses.length > 0 || nodes.length === 0;
    if (isKnown || allowed.includes(id.toLowerCase())) return [];
    return (
      `The dump doesn’t show the zones of ${formatWorkload(workload)}. Add its Nodes with their ` +
      `zone labels, or use --allow-unjudged ${id}`
    );
  });
}

/** An id that outlives its finding would hide the finding's return. */
export function explainUnusedIds(drill: Drill): string[] {
  const ids = findingsOf(drill).map((finding) => idOf(finding).toLowerCase());
  return (drill.accepted ?? [])
    .filter((id) => !ids.includes(id.toLowerCase()))
    .map((id) => `--accept ${id} matches no finding. If it’s fixed, remove the option.`);
}

/** Refuses a `--fail-on` that would pass only because the zone failures leave hosts out. */
export function checkZones(design: Design, { failOn }: Options, hasWorkloads: boolean): void {
  if (zonesOf(design).length === 0) {
    if (failOn !== 'zone') return;
    throw new InputError('--fail-on zone needs a cluster with zones, and this one has none.');
  }
  const outside = hostsOf(design).flatMap(({ name, role, zone }) =>
    zone === undefined && role !== 'balancer' && (role !== 'worker' || hasWorkloads) ? name : [],
  );
  if (outside.length === 0 || failOn === undefined || failOn === 'host') return;
  throw new InputError(`--fail-on ${failOn} needs a zone for ${outside.join(', ')}.`);
}
