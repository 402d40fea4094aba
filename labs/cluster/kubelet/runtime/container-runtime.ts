import {
  after,
  exitStatus,
  MILLISECOND,
  never,
  NullStream,
  SECOND,
  select,
  sleep,
  wait,
  withCause,
  type Process,
  type Stream,
  type Task,
  type Wait,
} from '../../kernel/index.ts';
import {
  ContainerRoot,
  DEFAULT_PATH,
  PidNamespace,
  pidsOf,
  SANDBOX_IMAGE,
  type Machine,
} from '../../machine/index.ts';
import {
  isReady,
  logLinkOf,
  type Container,
  type ContainerSpec,
  type Sandbox,
  type SandboxSpec,
} from './container.ts';
import {
  checkMemoryLimit,
  commandOf,
  findInContainer,
  notExecutable,
  execNotFoundError,
} from './container-command.ts';
import { ContainerIo } from './container-io.ts';
import type { ContainerStore } from './container-store.ts';
import { findHome } from './home.ts';
import { hostAccessOf } from './host-access.ts';
import type { ImageStore } from './image-store.ts';
import { ExecSyncOutput } from './output.ts';
import { readTerminationMessage } from './termination-message.ts';
import { notePod } from '../pod-note.ts';

/** containerd's default socket. */
export const SOCKET_PATH = '/run/containerd/containerd.sock';

/** The simulated speed of downloading and unpacking an image. */
const BYTES_PER_SECOND = 20_000_000;

const SHIM = '/usr/bin/containerd-shim-runc-v2';

/**
 * The CRI API that containerd serves to the kubelet and crictl. Grace periods are in seconds, and
 * errors are returned as containerd's gRPC message strings.
 */
export class ContainerRuntime {
  readonly version = '1.7.24';
  readonly images: ImageStore;
  readonly store: ContainerStore;
  /** With its CRI plugin disabled, containerd runs but answers no CRI call. */
  isCriDisabled = false;
  hasCniTemplate = true;
  readonly #process: Process;

  constructor(process: Process, store: ContainerStore, images: ImageStore) {
    this.#process = process;
    this.store = store;
    this.images = images;
  }

  get changed(): Wait<void> {
    return this.store.changed;
  }

  /** The NetworkReady message of containerd's status, if the pod network isn't ready. */
  get networkFault(): string | undefined {
    const { fault } = this.store.network;
    if (fault === undefined) return undefined;
    const why = `reason:NetworkPluginNotReady message:Network plugin returns error: ${fault}`;
    return `NetworkReady=false ${why}`;
  }

  /** Sets the node's pod CIDR. Source: CRI `UpdateRuntimeConfig` */
  *updateRuntimeConfig(podCidr: string): Task<void> {
    if (this.hasCniTemplate) this.store.network.configure(podCidr);
  }

  /** Returns the image's size in bytes, or an error if it isn't found. */
  *pullImage(image: string): Task<{ readonly size: number } | string> {
    yield* this.#work(400, 900);
    const pulled = yield* this.images.pull(image);
    if (typeof pulled === 'object') yield* sleep((pulled.fetched / BYTES_PER_SECOND) * SECOND);
    return pulled;
  }

  /** Creates a pod sandbox. Fails if network setup fails or the memory limit is too low. */
  *runSandbox(spec: SandboxSpec): Task<Sandbox | string> {
    if (this.images.wasRemoved(SANDBOX_IMAGE)) yield* this.pullImage(SANDBOX_IMAGE);
    // Derive the delay from the pod's UID. Pods get their IPs in the order their sandboxes finish,
    // and that order must be the same when a saved lab is replayed.
    const { kernel, random } = this.#process;
    const delay = spec.hasHostNetwork ? random : kernel.keyed.of(`sandbox/${spec.podUid}`, random);
    yield* this.#work(120, 260, delay);
    const tooLow = checkMemoryLimit(spec.memoryLimit);
    if (tooLow) return `rpc error: code = Unknown desc = ${tooLow}`;
    const { machine } = this.store;
    const pod = `${spec.namespace}/${spec.name}`;
    const id = this.store.newId(pod);
    const netns = spec.hasHostNetwork
      ? machine.netns
      : this.store.network.add(id, pod, spec.portMappings);
    if (typeof netns === 'string') {
      const what = `failed to setup network for sandbox "${id}"`;
      return `rpc error: code = Unknown desc = ${what}: ${netns}`;
    }
    const nothing = [new NullStream(), new NullStream(), new NullStream()];
    const shim = machine.systemd.spawn({
      program: () => wait(never),
      argv: [SHIM, '-namespace', 'k8s.io', '-id', id, '-address', SOCKET_PATH],
      streams: nothing,
    });
    const pause = machine.spawn({
      program: pauseMain,
      argv: ['/pause'],
      streams: nothing,
      parent: shim,
    });
    const shared = spec.sees === 'pod' ? new PidNamespace(machine, pause) : undefined;
    const pids = spec.sees === 'machine' ? pidsOf(machine) : shared;
    const sandbox = { ...spec, id, shim, pause, netns, pids, createdAtUs: machine.kernel.nowUs };
    this.store.addSandbox(sandbox);
    shim.go(watchPause(this.store, pause));
    return sandbox;
  }

  *createContainer(sandbox: Sandbox, spec: ContainerSpec): Task<Container> {
    yield* this.#work(20, 60);
    const container: Container = {
      ...spec,
      id: this.store.newId(`${sandbox.namespace}/${sandbox.name}/${spec.name}`),
      sandbox,
      logPath: `${sandbox.logFolder}/${spec.name}/${spec.attempt}.log`,
      createdAtUs: this.#process.nowUs,
      state: 'created',
      process: undefined,
      root: undefined,
      io: undefined,
      startedAtUs: 0,
      finishedAtUs: 0,
      exitCode: 0,
      reason: '',
      message: '',
    };
    this.store.addContainer(container);
    return container;
  }

  /** Starts the container's main process, and returns the error, if any. */
  *startContainer(container: Container): Task<string | undefined> {
    yield* this.#work(60, 120);
    const { logPath, sandbox, mounts, hasInput = false, hasTerminal = false, target } = container;
    const { machine } = this.store;
    const content = container.placeholder ?? this.images.getUnpacked(container.image);
    const hostName = hostNameOf(sandbox, machine);
    const image = typeof content === 'object' ? content : undefined;
    const { netns } = sandbox;
    const { memoryLimit } = container;
    const pids = target?.root?.pids ?? sandbox.pids;
    container.root = new ContainerRoot({
      machine,
      hostName,
      netns,
      mounts,
      image,
      memoryLimit,
      pids,
      terminationLog: container.termination?.path,
      ...hostAccessOf(machine, container.image),
    });
    container.io = new ContainerIo({ machine, logPath, hasInput, hasTerminal });
    const command = content ? commandOf(container, content) : container.command;
    const { streams } = container.io;
    const tooLow = checkMemoryLimit(memoryLimit);
    // Start the process without a cause (kernel/cause.ts), so that its later activity isn't
    // attributed to the command that led to this call.
    const process = tooLow
      ? undefined
      : withCause(undefined, () => this.#spawn(container, command, streams));
    if (process === undefined) {
      const why = tooLow ?? notExecutable(command[0] ?? '');
      this.store.finish(container, 128, 'StartError', why);
      return why;
    }
    // A container's PID 1 ignores signals that it doesn't handle. That doesn't apply to cluster
    // components, because Go's runtime exits on such signals itself.
    process.isContainerInit = image !== undefined && container.root.pids.numberOf(process) === 1;
    container.process = process;
    container.startedAtUs = process.nowUs;
    container.state = 'running';
    const { attempt: restarts, name } = container;
    notePod(machine, sandbox, { type: 'started', container: name, restarts });
    machine.files.link(logLinkOf(container), logPath);
    sandbox.shim.go(container.io.pump());
    sandbox.shim.go(watchExit(this.store, container, process));
    return undefined;
  }

  /**
   * Starts another process in a running container. It's killed when the container exits.
   *
   * @returns the process, or runc's error message
   */
  exec(
    container: Container,
    command: readonly string[],
    streams: readonly Stream[],
  ): Process | string {
    const process =
      container.state === 'running' ? this.#spawn(container, command, streams) : undefined;
    return process ?? execNotFoundError(command[0] ?? '', this.store.newId('exec'));
  }

  /**
   * Runs a command in a container and waits for it to exit.
   *
   * @returns the result, an error message if it can't start, or undefined if it timed out
   */
  *execSync(
    container: Container,
    command: readonly string[],
    timeoutUs: number,
  ): Task<{ readonly code: number; readonly output: string } | string | undefined> {
    const output = new ExecSyncOutput();
    const child = this.exec(container, command, [new NullStream(), output, output]);
    if (typeof child === 'string') return child;
    const first = yield* select({ exited: child.exited, late: after(timeoutUs) });
    if (first.which === 'exited') return { code: exitStatus(child.exit!), output: output.text };
    child.signal('SIGKILL');
    return undefined;
  }

  /** Returns undefined if the executable isn't found in the container. */
  #spawn(
    { env, image, placeholder, root, sandbox, uid, workingDir }: Container,
    argv: readonly string[],
    streams: readonly Stream[],
  ): Process | undefined {
    const content = placeholder ?? this.images.getUnpacked(image);
    if (root === undefined || content === undefined) return undefined;
    const own = typeof content === 'object' ? content : undefined;
    const cwd = workingDir ?? own?.workingDir ?? '/';
    const all: Record<string, string> = {
      PATH: DEFAULT_PATH,
      ...own?.environment,
      HOSTNAME: root.name,
      ...(streams[1]?.terminal && { TERM: 'xterm' }),
      ...env,
    };
    if (this.#process.kernel.settings.hasImageBases) all['HOME'] ||= findHome(root, own, uid);
    const found = findInContainer(root, image, content, argv[0] ?? '', cwd, all['PATH']!);
    if (found === undefined) return undefined;
    const { program } = found;
    const parent = sandbox.shim;
    return this.store.machine.spawn({
      program,
      argv,
      env: all,
      streams,
      cwd,
      parent,
      isolation: root,
    });
  }

  /** Sends the stop signal, then SIGKILL after the grace period. */
  *stopContainer({ image, process }: Container, grace: number): Task<void> {
    if (!process || process.state === 'exited') return;
    const content = this.images.getUnpacked(image);
    process.signal((typeof content === 'object' && content.stopSignal) || 'SIGTERM');
    yield* select({ exited: process.exited, late: after(grace * SECOND) });
    process.signal('SIGKILL');
    yield* wait(process.exited);
  }

  /**
   * Stops a sandbox and kills its remaining containers.
   *
   * @returns an error if its network can't be torn down because the CNI plugin isn't configured
   */
  *stopSandbox(sandbox: Sandbox): Task<string | undefined> {
    for (const container of this.store.containersOf(sandbox.podUid)) {
      if (container.sandbox === sandbox) container.process?.signal('SIGKILL');
    }
    if (isReady(sandbox)) yield* this.#work(20, 60);
    const { hasHostNetwork, id, netns } = sandbox;
    const fault = hasHostNetwork ? undefined : this.store.network.remove(id, netns);
    sandbox.pause.signal('SIGKILL');
    sandbox.shim.signal('SIGKILL');
    if (fault === undefined) return undefined;
    const what = `failed to destroy network for sandbox "${id}"`;
    return `rpc error: code = Unknown desc = ${what}: ${fault}`;
  }

  /** Simulates a random delay between two bounds, given in milliseconds. */
  *#work(least: number, most: number, random = this.#process.random): Task<void> {
    yield* sleep(random.int(least * MILLISECOND, most * MILLISECOND));
  }
}

/** The node's name with `hostNetwork`, then the spec's, then the pod's cut to 63 characters. */
function hostNameOf({ hasHostNetwork, hostname, name }: Sandbox, machine: Machine): string {
  return hasHostNetwork ? machine.name : hostname || name.slice(0, 63).replace(/[-.]+$/, '');
}

/**
 * When the main process exits, kills the container's other processes. If it was PID 1, that
 * includes everything in its PID namespace.
 */
function* watchExit(store: ContainerStore, container: Container, process: Process): Task<void> {
  const root = container.root!;
  const { pids } = root;
  const isFirst = container.sandbox.pids === undefined && pids.numberOf(process) === 1;
  const code = exitStatus(yield* wait(process.exited));
  for (const other of [...process.host.processes.values()]) {
    if (root.holds(other) || (isFirst && pids.numberOf(other) > 0)) other.signal('SIGKILL');
  }
  container.io?.close();
  const failed = container.root?.isOutOfMemory ? 'OOMKilled' : 'Error';
  const message = readTerminationMessage(store.machine, container, code);
  store.finish(container, code, code === 0 ? 'Completed' : failed, message);
}

function* watchPause(store: ContainerStore, pause: Process): Task<void> {
  yield* wait(pause.exited);
  store.notify();
}

/** Keeps the pod's namespaces alive. Source: kubernetes build/pause/linux/pause.c */
function* pauseMain(): Task<number> {
  return yield* wait(never);
}
