/* Chooses the cluster and the setup that provide what a runbook assumes. */
import { Assumptions, type Assumed } from './assumptions.ts';
import type { PlannedCommand, Preparation } from './entry.ts';
import type { Files } from './files.ts';
import type { Guesses } from './guesses.ts';
import { OBJECTS } from './inventory.ts';
import { findNodes, parseKubectl } from './kubectl.ts';
import { formatRestart, formatStandIn, METRICS_SERVER, STAND_IN_IMAGE } from './stand-ins.ts';

const OWN_IMAGE = /(?:--image[= ]|\bimage: |set image .*=)(?!(?:nginx|busybox)(?:\s|$))/;

const SAMPLE_PODS = /\bweb(?:-\d|\.yaml)\b/;

interface ClusterSize {
  readonly controlPlanes: number | undefined;
  readonly workers: number;
  readonly storage: true | undefined;
}

/** The cluster is sized for the commands that run, so a manual step's host may be missing. */
export function hasHost(size: ClusterSize | undefined, host: string): boolean {
  const count = host.startsWith('cp-') ? (size?.controlPlanes ?? 3) : (size?.workers ?? 2);
  return Number(/\d+$/.exec(host)?.[0] ?? 0) <= count;
}

/**
 * Undefined if the default cluster will do.
 *
 * @param commands those that run
 * @param checks the text of the check blocks, whose hosts and pods must exist too
 */
export function chooseCluster(
  commands: readonly PlannedCommand[],
  checks: readonly string[],
  guesses: Guesses,
): ClusterSize | undefined {
  const find = (pattern: RegExp): PlannedCommand | undefined =>
    commands.find(({ filled, host }) => pattern.test(`${filled} ${host}`));
  const text = commands
    .map(({ filled, host }) => `${filled} ${host}`)
    .concat(checks)
    .join('\n');
  const workers = Math.max(2, ...(text.match(/(?<=\bworker-|10\.0\.0\.3)\d\b/g) ?? []).map(Number));
  const storage = find(/\bkubectl\b[^]*\b(?:pvc|persistentvolumeclaims?|sc|storageclass)\b/i);
  const drain = find(/\bkubectl\b.* drain (?!.*--force)/s);
  const namesake = find(/\bcreate deploy\w* web\s|\bapp: web$/m);
  const hasPeers = /cp-[23]|10\.0\.0\.2[23]|\bmember (?:remove|update)/.test(text);
  const hasRoles = commands.some(({ fixedHost, line }) => fixedHost && line > 0);
  const restore = hasPeers || hasRoles ? undefined : find(/\bsnapshot restore\b/);
  const reasons = [
    ...(restore ? ['The runbook restores only one etcd member.'] : []),
    ...(namesake ? ['The default cluster’s sample pods are also labeled `app=web`.'] : []),
    ...(workers > 2 ? [`The runbook names ${workers} workers.`] : []),
    ...(storage ? ['The runbook uses persistent volumes.'] : []),
    ...(drain ? ['The default cluster’s sample pods would block the drain.'] : []),
  ];
  if (reasons.length === 0 || (workers === 2 && SAMPLE_PODS.test(text))) return undefined;
  const { line } = restore ?? storage ?? drain ?? namesake ?? commands.at(-1)!;
  const guess = { id: 'cluster', line, subject: 'cluster', reason: reasons.join(' ') };
  const size = `${restore ? '1 control plane node and ' : ''}${workers} workers, no sample pods`;
  const options = [
    { value: 'yes', label: `${size}${storage ? ', with storage' : ''}` },
    // The other settings would name hosts that it doesn't have.
    ...(workers > 2 ? [] : [{ value: 'no', label: 'The default cluster' }]),
  ];
  const chosen = guesses.decide({ ...guess, kind: 'setup', chosen: 'yes', options });
  return chosen === 'yes'
    ? { controlPlanes: restore && 1, workers, storage: storage && true }
    : undefined;
}

/**
 * @param commands the file's own setup, on line 0, and then the commands that run
 * @param pods those that the cluster starts with
 */
export function chooseSetup(
  commands: readonly PlannedCommand[],
  files: Files,
  pods: readonly string[],
  packages: readonly Preparation[],
  guesses: Guesses,
): string[] {
  const assumptions = new Assumptions(pods);
  for (const command of commands) assumptions.follow(command, files.applied.get(command));
  const existing = commands.filter(({ line }) => line === 0).map(({ text }) => text);
  const accept = ({ commands: added, line, reason, subject }: Preparation): string[] => {
    if (added.length === 0 || existing.includes(added[0]!)) return [];
    existing.push(added[0]!);
    const guess = { id: `setup:${subject}`, line, subject, reason, kind: 'setup' } as const;
    return guesses.confirm(guess, 'Add to the setup', 'Leave out') ? [...added] : [];
  };
  const assumed = assumptions.list();
  const nodeName = findUndrainedNode(commands);
  for (const one of assumed) if (nodeName && one.kind === 'pod') one.nodeName = nodeName;
  const declined = new Set<string>();
  const standIns = assumed.flatMap((one) => {
    if (one.kind !== 'namespace' && declined.has(one.namespace)) return [];
    const added = accept(describeStandIn(one));
    if (one.kind === 'namespace' && added.length === 0) declined.add(one.name);
    return added;
  });
  const textOf = (one: PlannedCommand): string => one.filled + (files.applied.get(one) ?? '');
  const own = commands.filter(({ isMarked }) => !isMarked);
  const imageLine = standIns.join().includes(STAND_IN_IMAGE)
    ? assumed[0]!.line
    : own.find((one) => OWN_IMAGE.test(textOf(one)))?.line;
  const top = own.find(({ calls }) => calls.some((call) => parseKubectl(call)?.verb === 'top'));
  const hasMetrics = commands.some((one) => /image: \S*metrics-server/.test(textOf(one)));
  const hasPlaceholders = commands.some(({ text }) => text.startsWith('placeholders '));
  // Without this option, the drain fails before it evicts anything.
  const drain = own.find(({ filled }) => / drain .*--ignore-daemonsets/s.test(filled));
  const isEmpty =
    pods.length === 0 && !/\bimage\b/.test([...standIns, ...commands.map(textOf)].join());
  return [
    ...(imageLine && !hasPlaceholders ? accept({ ...PLACEHOLDERS, line: imageLine }) : []),
    ...standIns,
    ...(drain && isEmpty ? accept({ ...EVICTABLE, line: drain.line }) : []),
    ...(top && !hasMetrics ? accept({ ...METRICS, line: top.line }) : []),
    ...own.flatMap(prepareRollback).flatMap(accept),
    ...packages.flatMap(accept),
    ...files.listPreparations().flatMap(accept),
  ];
}

/** A pod without a controller would block a drain that lacks `--force`. */
function findUndrainedNode(commands: readonly PlannedCommand[]): string | undefined {
  const calls = commands
    .flatMap((one) => one.calls)
    .filter(({ args }) => !args.includes('--force'));
  const drained = findNodes(calls, /^drain$/);
  return drained.length > 0 && !drained.includes('cp-1') ? 'cp-1' : undefined;
}

/** The cluster's own workloads start with a single revision. */
function prepareRollback({ calls, line }: PlannedCommand): Preparation[] {
  return calls.map(parseKubectl).flatMap((kubectl) => {
    if (kubectl?.subcommand !== 'undo') return [];
    const { namespace, targets } = kubectl;
    return targets
      .filter(({ kind, name }) => OBJECTS.includes(`${kind}/${namespace}/${name}`))
      .map(({ kind, name }) => ({
        line,
        subject: `a second revision of ${kind}/${name}`,
        reason: '`kubectl rollout undo` needs an earlier revision.',
        commands: ['restart', 'status'].map(
          (verb) => `kubectl -n ${namespace} rollout ${verb} ${kind}/${name}`,
        ),
      }));
  });
}

const PLACEHOLDERS: Omit<Preparation, 'line'> = {
  subject: 'placeholders on',
  reason: 'The lab can pull only a few images, so placeholders run instead of the others.',
  commands: ['placeholders on'],
};

const EVICTABLE: Omit<Preparation, 'line'> = {
  subject: 'deployment/demo',
  reason: 'It gives the drain some pods to evict.',
  commands: ['kubectl create deployment demo --image=nginx --replicas=4'],
};

const METRICS: Omit<Preparation, 'line'> = {
  subject: 'metrics-server',
  reason: '`kubectl top` needs it.',
  commands: METRICS_SERVER,
};

function describeStandIn(assumed: Assumed): Preparation {
  const { kind, line, name, namespace } = assumed;
  const isLocal = namespace !== 'default' && kind !== 'namespace' && kind !== 'context';
  const isMetrics = name === 'metrics-server' && namespace === 'kube-system';
  if (isMetrics) return { ...METRICS, line, reason: 'The runbook expects it to be installed.' };
  return {
    line,
    subject: `${kind}/${name}${isLocal ? ` -n ${namespace}` : ''}`,
    reason: `The runbook needs this ${kind} but doesn’t create it.`,
    commands: [...formatStandIn(assumed), ...formatRestart(assumed)],
  };
}
