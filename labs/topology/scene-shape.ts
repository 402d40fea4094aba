import type { MachineRole } from './spec.ts';
import type { ClusterState } from './state/state-shape.ts';

/** What the picture shows of one unit of a machine: a service that systemd runs. */
export interface SeenUnit extends Insight {
  /** Without `.service`. */
  readonly name: string;
  readonly state: 'active' | 'activating' | 'deactivating' | 'inactive' | 'failed';
  readonly pid?: number;
  readonly isFrozen: boolean;
  /** When it stopped; left out while it runs. Units: microseconds of virtual time. */
  readonly stoppedUs?: number;
}

/** What the picture shows of a static pod: one container that the kubelet keeps running. */
export interface SeenPod extends Insight {
  readonly name: string;
  /** 'absent' is between two starts, or where its manifest is gone. */
  readonly state: 'running' | 'absent';
  readonly hasManifest: boolean;
  readonly pid?: number;
  readonly isFrozen: boolean;
}

/** The web server that the cluster's users know, on the worker that it has its place on. */
export interface SeenApplication {
  /** True where whoever reaches the machine would get the page. */
  readonly isAnswering: boolean;
}

/** Pods of one kind on a machine: copies have one name. */
export interface SeenUserPods {
  readonly name: string;
  readonly count: number;
}

/** What a program itself lets an onlooker see. */
export interface Insight {
  readonly etcd?: SeenEtcd;
  readonly apiserver?: SeenApiServer;
  readonly manager?: { readonly isLeader: boolean };
  readonly scheduler?: { readonly isLeader: boolean };
  readonly balancer?: { readonly servers: readonly BalancedServer[] };
  readonly router?: SeenRouter;
}

/** What the picture shows of one etcd member. */
export interface SeenEtcd {
  /** Shape: 16 hexadecimal digits. */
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
  /** True while the cluster takes no values because a database is full. */
  readonly hasNoSpace?: boolean;
}

export interface SeenApiServer {
  readonly isReady: boolean;
  /** How many watches it serves. */
  readonly watches: number;
}

/** What the picture shows of a keepalived. */
export interface SeenRouter {
  readonly state: 'INIT' | 'BACKUP' | 'MASTER' | 'FAULT';
  readonly priority: number;
}

/** A server as its balancer sees it. */
export interface BalancedServer {
  readonly name: string;
  readonly isUp: boolean;
  /** Set for a server that is up but gets no new connections, such as one with a weight of 0. */
  readonly isDrained?: true;
}

export interface SeenMachine {
  readonly name: string;
  readonly address: string;
  readonly role: MachineRole;
  /** The zone that it stands in; left out where it stands in none. */
  readonly zone?: string;
  readonly isOn: boolean;
  /** When it lost its power; left out while it has any. Units: microseconds of virtual time. */
  readonly lostPowerUs?: number;
  /** True while it has no part in a cluster: kubeadm hasn't set it up yet, or has reset it. */
  readonly isEmpty?: boolean;
  /** True while `kubeadm init` or `join` runs on it. */
  readonly isJoining?: boolean;
  readonly units: readonly SeenUnit[];
  /** Static pods, on a control-plane machine. */
  readonly pods: readonly SeenPod[];
  /** What the cluster is there for; on a worker only. */
  readonly application?: SeenApplication;
  /** What else runs for the cluster's users; left out where there is nothing. */
  readonly userPods?: readonly SeenUserPods[];
  /** The released name of `userPods`, which teams' checks may use. */
  readonly guests?: readonly SeenUserPods[];
  /** True while no container can be started on it, because containerd is stopped; else left out. */
  readonly isRuntimeStopped?: boolean;
  /** True while its kube-proxy is there and does nothing; left out while all is well. */
  readonly isProxyFrozen?: boolean;
  /** True while its pods get no network, because the plugin's file is gone; else left out. */
  readonly hasLostPodNetwork?: boolean;
  /** Ports at which it drops whatever comes; left out where there are none. */
  readonly closedPorts?: readonly number[];
  /** How its disk is where it is not well. */
  readonly disk?: SeenDisk;
  /** Virtual addresses that it holds now; left out where there are none. */
  readonly heldAddresses?: readonly string[];
}

export interface SeenDisk {
  readonly isFull: boolean;
  /** How long an fsync takes. Units: milliseconds */
  readonly syncMs: number;
}

/** One direction between two machines that is not as it should be. */
export interface SeenLink {
  readonly from: string;
  readonly to: string;
  readonly state: 'cut' | 'slow' | 'lossy';
}

/** An object of the API: as `kubectl get -o json` prints it. */
export interface SeenObject {
  readonly metadata: {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: Readonly<Record<string, unknown>>;
}

/** The cluster at one moment, as a picture needs it: a plain value. */
export interface Scene {
  /** Units: microseconds of virtual time. */
  readonly atUs: number;
  /** How far calendar jumps have moved the wall clock ahead of `atUs`. Absent before the first. */
  readonly skippedUs?: number;
  readonly machines: readonly SeenMachine[];
  readonly links: readonly SeenLink[];
  /** Only in the scenes that a diagram gets, and only for Kubernetes clusters. */
  readonly cluster?: ClusterState;
}

/** One message on the network, for the picture and the wire. */
export interface Traffic {
  readonly atUs: number;
  readonly from: string;
  readonly to: string;
  /** `<protocol>/<what>`: `raft/MsgHeartbeat`, `grpc/KV.Put`. */
  readonly kind: string;
  /** Missing where it was lost on the way. */
  readonly arrivesAtUs?: number;
}
