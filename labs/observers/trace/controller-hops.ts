import { formatCall, kindOf, splitByObject, type Call } from './call.ts';
import { formatCount, formatHosts, makeHop, pathOf, programOf } from './hop.ts';
import { boundNodeOf } from './objects.ts';
import type { TimedHop, Stage } from './order.ts';
import type { Recorder } from './recorder.ts';
import { PROVISIONER, storageStepOf } from './storage-hops.ts';
import type { HopEffect } from './trace-shape.ts';

/** Keyed by the ServiceAccount name at the end of each controller's user agent. */
const controllerNames: Readonly<Record<string, string>> = {
  'deployment-controller': 'Deployment controller',
  'replicaset-controller': 'ReplicaSet controller',
  'replication-controller': 'ReplicationController controller',
  'statefulset-controller': 'StatefulSet controller',
  'persistent-volume-binder': 'PersistentVolume controller (the binder)',
  'pvc-protection-controller': 'PVC protection controller',
  [PROVISIONER]: `provisioner (${PROVISIONER})`,
  'daemon-set-controller': 'DaemonSet controller',
  'endpointslice-controller': 'EndpointSlice controller',
  'job-controller': 'Job controller',
  'cronjob-controller': 'CronJob controller',
  'generic-garbage-collector': 'garbage collector',
};

const verbs: Readonly<Record<string, string>> = { POST: 'creates', DELETE: 'deletes' };

/**
 * Builds one hop for each kind of write by a controller or the scheduler, merging the writes for
 * all replicas.
 */
export function controllerHops({ writes }: Recorder): TimedHop[] {
  const groups = new Map<string, Call[]>();
  for (const call of writes) {
    const { plural, subresource } = call.resource!;
    const isStatus = subresource === 'status';
    if ((isStatus && !call.readerProgram) || programOf(call.route[0]) === 'kubelet') continue;
    const step = storageStepOf(call);
    if (step === 'skip') continue;
    // A cascading deletion is one step, whatever kinds it removes.
    const isCascade = call.method === 'DELETE';
    const action = step?.stage ?? verbs[call.method];
    const key = `${call.userAgent} ${action} ${isCascade ? '' : plural} ${isStatus}`;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(call);
  }
  return [...groups.values()].map((calls) => {
    const { atUs } = calls[0]!;
    const hop = makeHop(pathOf(calls[0]!), describe(calls), calls.map(formatCall));
    const stage = stageOf(calls);
    const effect = effectOf(stage, calls[0]!);
    const times = { firstUs: atUs, lastUs: calls.at(-1)!.atUs };
    return { stage, ...times, hop: effect ? { ...hop, effect } : hop };
  });
}

function effectOf(stage: Stage, { resource }: Call): HopEffect | undefined {
  if (stage === 'create' || stage === 'bind' || stage === 'delete' || stage === 'slice')
    return stage;
  return resource!.plural === 'replicasets' ? 'replicaset' : undefined;
}

function stageOf(calls: readonly Call[]): Stage {
  const { method, resource } = calls[0]!;
  const step = storageStepOf(calls[0]!);
  if (typeof step === 'object') return step.stage;
  const plurals = new Set(calls.map((call) => call.resource!.plural));
  if (resource!.subresource === 'binding') return 'bind';
  if (plurals.size === 1 && plurals.has('endpointslices')) return 'slice';
  if (method === 'DELETE') return 'delete';
  return method === 'POST' && plurals.has('pods') ? 'create' : 'other';
}

/** The noun for a call's object, such as `pod` or `ReplicaSet`. */
export function nounOf(call: Call): string {
  return kindOf(call).replace(/^Pod$/, 'pod');
}

function describe(calls: readonly Call[]): string {
  const last = calls.at(-1)!;
  const names = new Map<string, Set<string>>();
  for (const call of calls.flatMap(splitByObject)) {
    const noun = nounOf(call);
    names.set(
      noun,
      (names.get(noun) ?? new Set<string>()).add(call.object?.metadata.name ?? call.resource!.name),
    );
  }
  const step = storageStepOf(last);
  if (typeof step === 'object')
    return `${writerOf(last)} ${step.describe(names.get(nounOf(last))!.size)}.`;
  const counts = [...names].map(([noun, { size }]) => formatCount(size, noun));
  const objects = counts.join(', ').replace(/, ([^,]*)$/, ' and $1');
  if (last.resource!.subresource === 'binding') {
    const nodes = calls.flatMap((call) => boundNodeOf(call) ?? []);
    return `${writerOf(last)} assigns ${objects} to ${formatHosts(nodes)}.`;
  }
  if (last.resource!.subresource === 'status')
    return `${writerOf(last)} updates the status of ${objects}.`;
  const verb = verbs[last.method];
  const replicas = last.object?.spec?.replicas;
  if (!verb && replicas !== undefined && names.get(nounOf(last))?.size === 1) {
    const unit = replicas === 1 ? 'replica' : 'replicas';
    return `${writerOf(last)} sets ${objects} to ${replicas} ${unit}.`;
  }
  return `${writerOf(last)} sees the change and ${verb ?? 'updates'} ${objects}.`;
}

/** The subject of a sentence: `The Job controller`. */
export function writerOf({ readerProgram, route, userAgent }: Call): string {
  if (readerProgram) return `Your ${readerProgram}`;
  const account = /:([\w-]+)$/.exec(userAgent)?.[1] ?? programOf(route[0]).replace('kube-', '');
  return `The ${controllerNames[account] ?? account.replaceAll('-', ' ')}`;
}
