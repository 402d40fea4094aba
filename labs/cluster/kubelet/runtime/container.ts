import type { Environment, Mount, NetworkNamespace, Process } from '../../kernel/index.ts';
import type { ContainerRoot, Image, PidTable } from '../../machine/index.ts';
import type { ContainerIo } from './container-io.ts';
import type { PortMapping } from './pod-network.ts';
import type { TerminationSpec } from './termination-message.ts';

/** The CRI's view of a pod, like `PodSandboxConfig`. */
export interface SandboxSpec {
  readonly podUid: string;
  readonly name: string;
  readonly namespace: string;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  readonly attempt: number;
  /** For example `/var/log/pods/kube-system_etcd-cp-1_<uid>`. */
  readonly logFolder: string;
  readonly hasHostNetwork: boolean;
  /** The pod's `spec.hostname`. */
  readonly hostname?: string | undefined;
  readonly portMappings: readonly PortMapping[];
  /** The limit for the whole pod, in bytes. */
  readonly memoryLimit?: number;
  /**
   * Whose PID namespace the containers share: the host's or the pod's. If undefined, each container
   * has its own.
   */
  readonly sees?: 'machine' | 'pod' | undefined;
}

/**
 * A pod sandbox: the namespaces that a pod's containers share. It must be ready before they start.
 */
export interface Sandbox extends SandboxSpec {
  readonly id: string;
  readonly createdAtUs: number;
  readonly shim: Process;
  readonly pause: Process;
  readonly netns: NetworkNamespace;
  /** The shared PID namespace, or undefined if each container has its own. */
  readonly pids: PidTable | undefined;
}

export interface ContainerSpec {
  readonly name: string;
  readonly image: string;
  /** A stand-in that runs when the lab doesn't have `image`: see ../placeholder. */
  readonly placeholder?: Image | undefined;
  /** If not empty, these override the image's entrypoint and arguments. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  /** Defaults to the image's working directory. */
  readonly workingDir?: string;
  /** The container's `stdin` setting. */
  readonly hasInput?: boolean;
  readonly hasTerminal?: boolean;
  /** In bytes. */
  readonly memoryLimit?: number | undefined;
  readonly env: Environment;
  /** The `runAsUser`. It only chooses HOME: processes run as root. */
  readonly uid?: number | undefined;
  readonly mounts: readonly Mount[];
  /** The container whose PID namespace this one joins. */
  readonly target?: Container | undefined;
  readonly termination?: TerminationSpec | undefined;
  /** How many times the kubelet has started this container before. */
  readonly attempt: number;
  /** A hash of the container's spec, for detecting changes. */
  readonly hash: string;
}

/** One run of a container. Each restart creates a new instance. */
export interface Container extends ContainerSpec {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly logPath: string;
  readonly createdAtUs: number;
  state: 'created' | 'running' | 'exited';
  /** The main process. Like `root` and `io`, it's set when the container starts. */
  process: Process | undefined;
  root: ContainerRoot | undefined;
  io: ContainerIo | undefined;
  startedAtUs: number;
  finishedAtUs: number;
  exitCode: number;
  /** For example `Completed`, `Error`, `StartError` or `Unknown`. */
  reason: string;
  message: string;
}

/** The symbolic link to a container's log. Source: pkg/kubelet/kuberuntime/legacy.go */
export function logLinkOf({ id, name, sandbox }: Container): string {
  return `/var/log/containers/${sandbox.name}_${sandbox.namespace}_${name}-${id}.log`;
}

/** A sandbox is ready while its `pause` process is alive. */
export function isReady({ pause }: Sandbox): boolean {
  return pause.state !== 'exited';
}

export function podIpOf({ hasHostNetwork, netns }: Sandbox, nodeIp: string): string {
  return hasHostNetwork ? nodeIp : netns.addresses[0]!;
}
