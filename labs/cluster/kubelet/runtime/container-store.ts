import { Condition } from '../../kernel/index.ts';
import type { Machine } from '../../machine/index.ts';
import { isReady, logLinkOf, type Container, type Sandbox } from './container.ts';
import { PodNetwork } from './pod-network.ts';
import { notePod } from '../pod-note.ts';

/** The exit code that containerd reports if it didn't observe the exit. */
const UNSEEN_EXIT_CODE = 255;

/**
 * A node's sandboxes and containers, including exited ones until the kubelet removes them.
 *
 * containerd keeps this on disk, so it survives restarts and power loss.
 */
export class ContainerStore {
  readonly machine: Machine;
  readonly network: PodNetwork;
  readonly sandboxes = new Map<string, Sandbox>();
  readonly containers = new Map<string, Container>();
  readonly #changed = new Condition();
  /** The containers and sandboxes of each pod, by pod UID, in creation order. */
  readonly #containersOf = new Map<string, Set<Container>>();
  readonly #sandboxesOf = new Map<string, Set<Sandbox>>();

  constructor(machine: Machine) {
    this.machine = machine;
    this.network = new PodNetwork(machine);
  }

  /** Fires when a container or sandbox is added, exits or is removed. */
  get changed() {
    return this.#changed.changed;
  }

  notify(): void {
    this.#changed.notify();
  }

  newId(key: string): string {
    const { bootCount, kernel, name } = this.machine;
    const count = this.containers.size + this.sandboxes.size;
    const sequential = kernel.random.fork(`${name}/cri/${bootCount}/${kernel.nowUs}/${count}`);
    return kernel.keyed.claim(`cri/${name}/${key}`, sequential).random.hex(64);
  }

  addSandbox(sandbox: Sandbox): void {
    this.sandboxes.set(sandbox.id, sandbox);
    addTo(this.#sandboxesOf, sandbox.podUid, sandbox);
    this.#changed.notify();
  }

  addContainer(container: Container): void {
    this.containers.set(container.id, container);
    addTo(this.#containersOf, container.sandbox.podUid, container);
    this.#changed.notify();
  }

  /** Marks a container as exited, including one that failed to start. */
  finish(container: Container, exitCode: number, reason: string, message = ''): void {
    if (container.state === 'exited') return;
    container.state = 'exited';
    container.finishedAtUs = this.machine.kernel.nowUs;
    container.exitCode = exitCode;
    container.reason = reason;
    container.message = message;
    const { name, sandbox } = container;
    notePod(this.machine, sandbox, { type: 'exited', container: name, code: exitCode });
    this.#changed.notify();
  }

  removeContainer(container: Container): void {
    this.containers.delete(container.id);
    removeFrom(this.#containersOf, container.sandbox.podUid, container);
    this.machine.files.remove(container.logPath);
    this.machine.files.remove(logLinkOf(container));
    this.#changed.notify();
  }

  removeSandbox(sandbox: Sandbox): void {
    this.sandboxes.delete(sandbox.id);
    removeFrom(this.#sandboxesOf, sandbox.podUid, sandbox);
    this.#changed.notify();
  }

  /** Source: CRI `RemovePodSandbox` */
  removeWithContainers(sandbox: Sandbox): void {
    for (const container of this.containersOf(sandbox.podUid)) {
      if (container.sandbox === sandbox) this.removeContainer(container);
    }
    this.removeSandbox(sandbox);
  }

  /** Marks containers as exited if they died while containerd was down, as in a power loss. */
  recover(): void {
    for (const container of this.containers.values()) {
      const isGone = !container.process || container.process.state === 'exited';
      if (container.state !== 'exited' && isGone)
        this.finish(container, UNSEEN_EXIT_CODE, 'Unknown');
    }
  }

  /** Newest first. */
  sandboxesOf(podUid: string): Sandbox[] {
    return newestFirst(this.#sandboxesOf.get(podUid));
  }

  /** Newest first. */
  containersOf(podUid: string): Container[] {
    return newestFirst(this.#containersOf.get(podUid));
  }

  readySandboxOf(podUid: string): Sandbox | undefined {
    return this.sandboxesOf(podUid).find(isReady);
  }
}

function newestFirst<T extends { readonly attempt: number }>(
  found: ReadonlySet<T> = new Set(),
): T[] {
  return [...found].sort((a, b) => b.attempt - a.attempt);
}

function addTo<T>(groups: Map<string, Set<T>>, key: string, member: T): void {
  groups.set(key, (groups.get(key) ?? new Set()).add(member));
}

function removeFrom<T>(groups: Map<string, Set<T>>, key: string, member: T): void {
  const group = groups.get(key);
  group?.delete(member);
  if (group?.size === 0) groups.delete(key);
}
