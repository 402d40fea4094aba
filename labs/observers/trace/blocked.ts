import type { ClusterState, ComponentName, ComponentState } from '../state/state-shape.ts';
import {
  formatCall,
  isCustom,
  isWrite,
  RBAC_ERROR,
  serverOf,
  succeeded,
  type Call,
} from './call.ts';
import { nounOf, writerOf } from './controller-hops.ts';
import { blockedHop, componentPoint, formatCount, pathOf, tracePointOf, programOf } from './hop.ts';
import { hasStopped, type TracedPod } from './objects.ts';
import { podFailure } from './pod-failure.ts';
import type { Recorder } from './recorder.ts';
import type { TraceHop } from './trace-shape.ts';

const statuses = {
  starting: 'is still starting',
  crashing: 'keeps crashing',
  stopped: 'is stopped',
  frozen: 'is frozen',
  off: 'is powered off',
  absent: "isn't set up",
} as const;

/** Finds where the trace is stuck: the first pending step whose component can't carry it out. */
export function findBlock(recorder: Recorder, state: ClusterState): TraceHop | undefined {
  const { objects, requests, writes } = recorder;
  const isReconciled = writes.some(
    ({ route }) => programOf(route[0]) === 'kube-controller-manager',
  );
  if (!isReconciled && requests.some(needsController)) {
    const consequence = 'no controller acts on the change';
    const outage =
      findOutage(state, 'kube-controller-manager', consequence) ??
      findDenial(recorder, state, 'kube-controller-manager', consequence);
    if (outage) return outage;
  }
  const [rejected] = recorder.rejectedWrites.values();
  if (rejected) return rejectionBlock(rejected);
  const custom = requests.find((call) => isWrite(call) && succeeded(call) && isCustom(call));
  if (custom && custom.method !== 'DELETE' && writes.length === 0) {
    const consequence = `nothing acts on the ${nounOf(custom)}`;
    return (
      programBlock(state, consequence) ??
      blockedHop([tracePointOf(serverOf(custom))], `No controller responds, so ${consequence}.`)
    );
  }
  const unscheduled = objects.pods.filter(({ isDeleted, node }) => !isDeleted && !node);
  if (unscheduled.length > 0) return schedulingBlock(unscheduled, recorder, state);
  for (const pod of objects.pods) {
    const block = nodeBlock(pod, state);
    if (block) return block;
  }
  if (!writes.some(({ resource }) => resource?.plural === 'endpointslices')) return undefined;
  return state.nodes
    .filter(({ name }) => !objects.proxyEvents.has(name))
    .map(({ name }) => findOutage(state, 'kube-proxy', "that node's rules are stale", name))
    .find(Boolean);
}

/**
 * Returns a blocked hop if no instance of a component is working. `host` limits the check to one
 * host.
 */
export function findOutage(
  state: ClusterState,
  name: ComponentName,
  consequence: string,
  host?: string,
): TraceHop | undefined {
  const instances = state.components.filter(
    (one) => one.name === name && (host === undefined || one.host === host),
  );
  const shown = instances.find(({ status }) => status === 'running') ?? instances[0];
  if (!shown || instances.some((one) => !problemOf(one, state))) return undefined;
  const subject = host ? `${name} on ${host}` : name;
  return blockedHop(
    [componentPoint(shown.host, name)],
    `${subject} ${problemOf(shown, state)}, so ${consequence}.`,
  );
}

function problemOf(
  { host, name, problem, role, status }: ComponentState,
  { connections }: ClusterState,
): string | undefined {
  if (status !== 'running') return statuses[status];
  if (name === 'kube-apiserver') return problem && "isn't ready";
  const links = connections.filter(
    ({ from, to }) =>
      from.host === host && from.name === name && /^(haproxy|kube-apiserver)$/.test(to.name),
  );
  const isCutOff = links.every((link) => link.status === 'blocked' || link.status === 'failing');
  if (links.length > 0 && isCutOff) return "can't reach the API server";
  return role === 'standby' ? 'is waiting for the leader lease' : undefined;
}

function activeHostOf({ components }: ClusterState, wanted: ComponentName): string | undefined {
  const instances = components.filter(({ name }) => name === wanted);
  return (instances.find(({ role }) => role === 'leader') ?? instances[0])?.host;
}

/** Returns a blocked hop if a component is running but RBAC denies the reads that it needs. */
function findDenial(
  { denials }: Recorder,
  state: ClusterState,
  name: ComponentName,
  consequence: string,
): TraceHop | undefined {
  const [error, host] = [denials.get(name), activeHostOf(state, name)];
  if (!error || !host) return undefined;
  const text = `RBAC denies ${name}'s requests, so ${consequence}.`;
  return blockedHop([componentPoint(host, name)], text, [`403: ${error}`]);
}

/** Returns a blocked hop for a step that only the reader's own program can take. */
function programBlock({ programs = [] }: ClusterState, consequence: string): TraceHop | undefined {
  const program = programs.find(({ status }) => status === 'running') ?? programs.at(-1);
  if (!program) return undefined;
  const { name, status } = program;
  const cause = status === 'running' ? 'has written nothing' : statuses[status];
  return blockedHop([{ type: 'program', name }], `Your ${name} ${cause}, so ${consequence}.`);
}

function rejectionBlock(call: Call): TraceHop {
  const { error = '', method, resource, status } = call;
  const verb = { POST: 'create', DELETE: 'delete' }[method] ?? 'update';
  const object = formatCount(1, nounOf(call));
  const action = `${resource!.subresource === 'binding' ? 'bind' : verb} ${object}`;
  const reason = RBAC_ERROR.test(error)
    ? "RBAC doesn't allow it"
    : error.replace(/^.*? is (forbidden|invalid): /, '').replace(/(, requested: .*|\.)$/, '');
  const text = `${writerOf(call)} can't ${action} (${status}): ${reason}.`;
  return blockedHop(pathOf(call), text, [formatCall(call)]);
}

function needsController(call: Call): boolean {
  if (!isWrite(call) || !succeeded(call)) return false;
  const { method, object, resource } = call;
  if (resource!.plural === 'services') return object?.spec?.selector !== undefined;
  if (resource!.plural !== 'pods')
    return /^(deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|jobs)$/.test(
      resource!.plural,
    );
  const owners = object?.metadata.ownerReferences ?? [];
  return method === 'DELETE' && owners.some(({ kind }) => kind !== 'Node');
}

function schedulingBlock(
  pods: readonly TracedPod[],
  recorder: Recorder,
  state: ClusterState,
): TraceHop | undefined {
  const subject = pods.length === 1 ? 'the pod stays' : `${pods.length} pods stay`;
  const consequence = `${subject} Pending with no node`;
  const outage = findOutage(state, 'kube-scheduler', consequence);
  if (outage) return outage;
  const { name, rejection, spec } = pods[0]!;
  if (!rejection) {
    const host = activeHostOf(state, 'kube-scheduler');
    const hop = (cause: string): TraceHop | undefined =>
      host
        ? blockedHop([componentPoint(host, 'kube-scheduler')], `${cause}, so ${consequence}.`)
        : undefined;
    const { schedulerName = 'default-scheduler', schedulingGates = [] } = spec ?? {};
    if (schedulingGates.length > 0) return hop('A scheduling gate is set');
    if (schedulerName !== 'default-scheduler')
      return (
        programBlock(state, consequence) ?? hop(`No scheduler named ${schedulerName} responds`)
      );
    if (state.storage?.some(({ claim, volume }) => !volume && claim?.pods.includes(name)))
      return hop('A claim is still waiting for its volume');
    return (
      findDenial(recorder, state, 'kube-scheduler', consequence) ??
      hop("kube-scheduler hasn't responded")
    );
  }
  const condition = rejection.object?.status?.conditions?.find(
    ({ type }) => type === 'PodScheduled',
  );
  const reason = condition?.message?.replace(/\. .*/, '.') ?? '';
  return blockedHop(
    [componentPoint(rejection.route[0].host.name, 'kube-scheduler')],
    `The scheduler can't place ${formatCount(pods.length, 'pod')}. ${reason}`,
    [formatCall(rejection)],
  );
}

function nodeBlock(pod: TracedPod, state: ClusterState): TraceHop | undefined {
  const { containers, isDeleted, node, report } = pod;
  if (!node) return undefined;
  if (!isDeleted && containers.size > 0) return podFailure(pod);
  if (isDeleted && (report?.method === 'DELETE' || hasStopped(pod))) return undefined;
  const consequence = `nothing ${isDeleted ? 'stops' : 'starts'} the container`;
  return (
    findOutage(state, 'kubelet', consequence, node) ??
    findOutage(state, 'containerd', consequence, node) ??
    (isDeleted ? undefined : podFailure(pod))
  );
}
