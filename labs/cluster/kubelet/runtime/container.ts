import type { Environment, Mount, NetworkNamespace, Process } from '../../kernel/index.ts';
import type { ContainerRoot, Image, Pids } from '../../machine/index.ts';
import type { ContainerIo } from './container-io.ts';
import type { PortMapping } from './pod-network.ts';

/** What a pod is to the runtime: who it is, and where its logs go. */
export interface SandboxSpec {
  readonly podUid: string;
  readonly name: string;
  readonly namespace: string;
  readonly labels?: Readonly<Record<string, string>> | undefined;
  readonly attempt: number;
  /** Shape: `/var/log/pods/kube-system_etcd-cp-1_<uid>` */
  readonly logFolder: string;
  /** True where its containers use the machine's network. */
  readonly hasHostNetwork: boolean;
  readonly portMappings: readonly PortMapping[];
  /** Of the whole pod. Units: bytes */
  readonly memoryLimit?: number;
  /** Whose processes its containers see: the machine's, or one another's. Left out: their own */
  readonly sees?: 'machine' | 'pod' | undefined;
}

/** A pod's room: as long as it is ready, containers can be started in it. */
export interface Sandbox extends SandboxSpec {
  readonly id: string;
  readonly createdAtUs: number;
  readonly shim: Process;
  readonly pause: Process;
  /** The network that its containers use. */
  readonly netns: NetworkNamespace;
  /** The processes that its containers see, where not each its own. */
  readonly pids: Pids | undefined;
}

export interface ContainerSpec {
  readonly name: string;
  readonly image: string;
  /** What runs instead of that image: see ../placeholder. */
  readonly placeholder?: Image | undefined;
  /** In place of the image's, where they name anything. */
  readonly command: readonly string[];
  readonly args: readonly string[];
  /** Absent for the image's own. */
  readonly workingDir?: string;
  /** True where something can be written to its standard input. */
  readonly hasInput?: boolean;
  readonly hasTerminal?: boolean;
  /** Units: bytes */
  readonly memoryLimit?: number | undefined;
  readonly env: Environment;
  readonly mounts: readonly Mount[];
  /** The container whose processes it sees, too. */
  readonly target?: Container | undefined;
  /** How often the kubelet had started this container before. */
  readonly attempt: number;
  /** Changes when the pod's spec of the container does. */
  readonly hash: string;
}

/** One run of a container. A new start makes a new one. */
export interface Container extends ContainerSpec {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly logPath: string;
  readonly createdAtUs: number;
  state: 'created' | 'running' | 'exited';
  /** Its first process, what that sees, and its streams: once it has started. */
  process: Process | undefined;
  root: ContainerRoot | undefined;
  io: ContainerIo | undefined;
  startedAtUs: number;
  finishedAtUs: number;
  exitCode: number;
  /** Shape: `Completed`, `Error`, `StartError`, `Unknown` */
  reason: string;
  message: string;
}

/** The symbolic link to a container's log. Source: pkg/kubelet/kuberuntime/legacy.go */
export function logLinkOf({ id, name, sandbox }: Container): string {
  return `/var/log/containers/${sandbox.name}_${sandbox.namespace}_${name}-${id}.log`;
}

/** True while containers can run in it: its `pause` process lives. */
export function isReady({ pause }: Sandbox): boolean {
  return pause.state !== 'exited';
}

/** The address at which the containers of a pod are reached. */
export function podIpOf({ hasHostNetwork, netns }: Sandbox, nodeIp: string): string {
  return hasHostNetwork ? nodeIp : netns.addresses[0]!;
}
