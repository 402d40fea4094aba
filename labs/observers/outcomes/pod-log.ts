/* Remembers which pod has or last had each IP address, and says why one refuses a connection. */
import type { Pod } from '../../cluster/api/index.ts';
import type { NetworkNamespace } from '../../cluster/kernel/index.ts';
import type { PodJournal } from '../../cluster/kubelet/pod-note.ts';
import type { ContainerStore } from '../../cluster/kubelet/runtime/container-store.ts';
import type { Container, Sandbox } from '../../cluster/kubelet/runtime/index.ts';
import type { ChangeLog } from '../why/recording/change-log.ts';
import { classifyDeletion, findPodDeletion } from './deleted-by.ts';
import type { Refusal, StartedPod, Stop } from './outcome-shape.ts';

interface Entry {
  readonly pod: StartedPod;
  readonly netns: NetworkNamespace;
  readonly store: ContainerStore;
  readonly bootCount: number;
  killedUs?: number;
}

export class PodLog implements PodJournal {
  readonly #changes: ChangeLog;
  /** By IP address, so the nodes' pod CIDRs limit its size. */
  readonly #entries = new Map<string, Entry>();

  constructor(changes: ChangeLog) {
    this.#changes = changes;
  }

  noteSandbox(object: Pod, sandbox: Sandbox, store: ContainerStore): void {
    const { createdAtUs: startedUs, hasHostNetwork, netns } = sandbox;
    if (hasHostNetwork) return;
    const address = netns.addresses[0]!;
    const { bootCount } = netns.host;
    this.#entries.set(address, { pod: { object, address, startedUs }, netns, store, bootCount });
  }

  noteKill({ netns }: Sandbox): void {
    const entry = this.#entries.get(netns.addresses[0]!);
    if (entry?.netns === netns) entry.killedUs = netns.host.kernel.nowUs;
  }

  /** The pod that has the address, or else the last one that had it. */
  find(address: string): StartedPod | undefined {
    return this.#entries.get(address)?.pod;
  }

  /** Whether the pod at this address has ever listened on a port. */
  hasListened(address: string): boolean {
    const { netns } = this.#entries.get(address) ?? {};
    return netns !== undefined && netns.firstListenUs.size > 0;
  }

  /** Returns nothing if the pod listens on the port, if its node is off, or if there's no pod. */
  findRefusal(address: string, port: number): Refusal | undefined {
    const entry = this.#entries.get(address);
    if (!entry) return undefined;
    const { netns, pod } = entry;
    if (!netns.host.isOn || netns.listeners.get(port)?.isBoundTo(address)) return undefined;
    const target = { host: netns.host.name, port, pod };
    const runs = listRuns(entry);
    const live = runs.filter(isAlive);
    const startedUs = Math.max(0, ...live.map(({ startedAtUs }) => startedAtUs));
    const hasClosed = (netns.closedPortsUs.get(port) ?? -1) >= startedUs;
    const hasExited = live.length === 0 && runs.some((run) => isMain(pod.object, run));
    if (!netns.isUp || hasClosed || hasExited)
      return { reason: 'stopped', stop: this.#findStop(entry, runs), ...target };

    const openPorts = [...new Set([...netns.listeners.keys(), ...netns.datagramSockets.keys()])];
    if (openPorts.length > 0 && !isAwaited(entry, live, port))
      return { reason: 'wrong-port', openPorts, ...target };
    const restarts = Math.max(0, ...live.map(({ attempt }) => attempt));
    return { reason: 'not-listening', restarts, ...target };
  }

  #findStop({ bootCount, killedUs, netns, pod, store }: Entry, runs: readonly Container[]): Stop {
    const isKilled = killedUs !== undefined && runs.every((run) => run.startedAtUs <= killedUs);
    const deletion = isKilled && findPodDeletion(this.#changes, pod.object);
    if (deletion) return { by: classifyDeletion(this.#changes, deletion, pod.startedUs) };
    if (netns.host.bootCount !== bootCount || store.machine.systemd.shutdownKind)
      return { by: 'node-shutdown' };
    if (isKilled) return { by: 'kubelet' };
    const ended = runs.find((run) => isMain(pod.object, run) && run.state === 'exited');
    const isLatest = ended && ended === runs.find(({ name }) => name === ended.name);
    if (!isLatest) return { by: 'exit', run: undefined };
    const { exitCode, finishedAtUs: endedUs, id: containerId, process } = ended;
    return { by: 'exit', run: { containerId, program: process!.name, exitCode, endedUs } };
  }
}

/** The runs of its containers that have started, newest first. */
function listRuns({ netns, pod, store }: Entry): Container[] {
  return store
    .containersOf(pod.object.metadata.uid!)
    .filter(({ process, sandbox }) => process && sandbox.netns === netns);
}

const isAlive = ({ process }: Container): boolean => process!.state !== 'exited';

/** An init container that has exited is no sign that the pod has stopped. */
const isMain = ({ spec }: Pod, { name }: Container): boolean =>
  spec.containers.some((container) => container.name === name);

/** Whether the port belongs to a container that listens on nothing yet, beside one that does. */
function isAwaited({ netns, pod }: Entry, live: readonly Container[], port: number): boolean {
  const owner = pod.object.spec.containers.find(({ ports }) =>
    ports?.some(({ containerPort }) => containerPort === port),
  );
  if (!owner) return false;
  const root = live.find(({ name }) => name === owner.name)?.root;
  const sockets = [...netns.listeners.values(), ...netns.datagramSockets.values()];
  return !sockets.some(({ process }) => root?.holds(process));
}
