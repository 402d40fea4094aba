import type { EditedRule } from '../rules/index.ts';
import type { MachineRole } from '../topology/spec.ts';
import type { Health } from './health/health-shape.ts';
import type { WebhookView } from './state/api-server-shape.ts';
import type { ClusterState, EtcdState } from './state/state-shape.ts';
import type { Trial } from './trial-shape.ts';

/** The state of a systemd service. */
export interface UnitSnapshot extends ComponentDetails {
  /** Without the `.service` suffix. */
  readonly name: string;
  readonly state: 'active' | 'activating' | 'deactivating' | 'inactive' | 'failed';
  readonly pid?: number;
  readonly isFrozen: boolean;
  /** The virtual time when it stopped. Absent while it runs. */
  readonly stoppedUs?: number;
}

export interface StaticPodSnapshot extends ComponentDetails {
  readonly name: string;
  /** 'absent': it's between restarts, its manifest was removed, or it's draining before exit. */
  readonly state: 'running' | 'absent';
  readonly hasManifest: boolean;
  /** Set if its manifest is in place, but the old process has yet to exit. */
  readonly awaitsExit?: boolean;
  readonly pid?: number;
  readonly isFrozen: boolean;
}

/** The state of the sample web server on one worker. */
export interface ApplicationSnapshot {
  /** True if a client that can reach the node would get the page. */
  readonly isAnswering: boolean;
}

/** A group of replicas on one node, under their workload's name. */
export interface UserPodsSnapshot {
  readonly name: string;
  readonly count: number;
}

/** The internal state that a component exposes to the diagram. */
export interface ComponentDetails {
  readonly etcd?: EtcdSnapshot;
  readonly apiserver?: ApiServerSnapshot;
  readonly manager?: { readonly isLeader: boolean };
  readonly scheduler?: { readonly isLeader: boolean };
  readonly balancer?: { readonly servers: readonly BalancedServer[] };
  readonly router?: RouterSnapshot;
}

export interface EtcdSnapshot {
  /** 16 hexadecimal digits. */
  readonly memberId: string;
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly revision: number;
  /** The IDs of the voting members, as far as this member knows. */
  readonly voters: readonly string[];
  /** The member id of the leader that this member knows. */
  readonly leaderId?: string;
  /** True while a NOSPACE alarm blocks writes. */
  readonly hasNoSpace?: boolean;
}

export interface ApiServerSnapshot {
  readonly isReady: boolean;
  /** The number of open watches. */
  readonly watches: number;
  /** Its admission webhooks, each with the outcome of the last call. */
  readonly webhooks?: readonly WebhookView[];
}

/** keepalived's VRRP state. */
export interface RouterSnapshot {
  readonly state: 'INIT' | 'BACKUP' | 'MASTER' | 'FAULT';
  readonly priority: number;
}

/** A server's health according to the load balancer. */
export interface BalancedServer {
  readonly name: string;
  readonly isUp: boolean;
  /** Set for a server that is up but gets no new connections, such as one with a weight of 0. */
  readonly isDrained?: true;
  /** Set for a server that is down but gets new connections, which takes a changed rule. */
  readonly isUsedAnyway?: true;
}

export interface MachineSnapshot {
  readonly name: string;
  readonly address: string;
  readonly role: MachineRole;
  /** Absent if the topology doesn't put it in a zone. */
  readonly zone?: string;
  readonly isOn: boolean;
  /** The virtual time when it lost power. Absent while it's on. */
  readonly lostPowerUs?: number;
  /** True if the machine isn't in a cluster: kubeadm hasn't set it up yet, or has reset it. */
  readonly isEmpty?: boolean;
  /** True if it started out empty, for the reader to join to a running cluster. */
  readonly isSpare?: true;
  /** True while `kubeadm init` or `join` runs on it. */
  readonly isJoining?: boolean;
  readonly units: readonly UnitSnapshot[];
  readonly pods: readonly StaticPodSnapshot[];
  /** The sample web server. Only workers have one. */
  readonly application?: ApplicationSnapshot;
  /** The other workload pods on this node. Absent if there are none. */
  readonly userPods?: readonly UserPodsSnapshot[];
  /** True while containerd is stopped, so no container can start. Otherwise absent. */
  readonly isRuntimeStopped?: boolean;
  /** True while kube-proxy is frozen by SIGSTOP. Otherwise absent. */
  readonly isProxyFrozen?: boolean;
  /** True while the CNI configuration is missing, so pods get no network. Otherwise absent. */
  readonly hasLostPodNetwork?: boolean;
  /** The ports on which the firewall drops all incoming traffic. Absent if there are none. */
  readonly closedPorts?: readonly number[];
  /** Present only while the disk is full or slow. */
  readonly disk?: DiskSnapshot;
  /** The virtual IPs that it currently holds. Absent if there are none. */
  readonly heldAddresses?: readonly string[];
}

export interface DiskSnapshot {
  readonly isFull: boolean;
  /** The fsync latency. */
  readonly syncMs: number;
}

/** One direction of a faulty network link. */
export interface LinkSnapshot {
  readonly from: string;
  readonly to: string;
  readonly state: 'cut' | 'slow' | 'lossy';
}

/** An API object, as `kubectl get -o json` prints it. */
export interface ObjectSnapshot {
  readonly metadata: {
    readonly name?: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: Readonly<Record<string, unknown>>;
}

/** A snapshot of the cluster for the diagram, as plain data. */
export interface Scene {
  /** Virtual time. */
  readonly atUs: number;
  /**
   * How far calendar jumps have moved the wall clock ahead of `atUs`. Absent if it has never
   * jumped.
   */
  readonly skippedUs?: number;
  readonly machines: readonly MachineSnapshot[];
  readonly links: readonly LinkSnapshot[];
  /** Absent while every rule's file is the original. */
  readonly rules?: readonly EditedRule[];
  /**
   * The Kubernetes state. Present only for a Kubernetes cluster, in scenes taken for the diagram.
   */
  readonly cluster?: ClusterState;
  /** What `cluster.etcd` is for an etcd lab. Read either with `quorumOf`. */
  readonly etcd?: EtcdState;
  /** Present only in scenes taken for the diagram. */
  readonly health?: Health;
  /** Present only in a figure about a rule. */
  readonly trial?: Trial;
}

/** One network message, for the diagram and the request log. */
export interface Traffic {
  readonly atUs: number;
  readonly from: string;
  readonly to: string;
  /** The protocol and message type, such as `raft/MsgHeartbeat` or `grpc/KV.Put`. */
  readonly kind: string;
  /** Absent if the message was dropped. */
  readonly arrivesAtUs?: number;
}
