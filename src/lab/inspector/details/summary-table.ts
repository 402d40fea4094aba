import type { ConnectionEnd, MachineSnapshot } from '../../../../labs/host/protocol/protocol.ts';

type Name = ConnectionEnd['name'];

export const HOST_SUMMARIES: Readonly<Record<MachineSnapshot['role'], string>> = {
  'control-plane': 'A control-plane node runs the components that manage the cluster.',
  worker: 'A worker node runs application pods and reports their status to the API server.',
  balancer: 'The load balancer gives clients one address for all the API servers.',
  etcd: 'This host runs an etcd member, which keeps a full replica of the data.',
  workstation: 'Your computer, outside the cluster, with SSH access to every host.',
};

export const COMPONENT_SUMMARIES: Readonly<Record<Name, string>> = {
  etcd: 'Stores the cluster’s state, committing each write once a majority of members have it.',
  'kube-apiserver': 'Serves the Kubernetes API, and is the only component that talks to etcd.',
  'kube-scheduler': 'Assigns each new pod to a node that meets its requirements.',
  'kube-controller-manager': 'Runs the controllers that reconcile actual state with desired state.',
  kubelet: 'Runs the pods assigned to its node, and reports pod and node status.',
  containerd: 'Pulls images and starts and stops containers when the kubelet asks.',
  'kube-proxy': 'Turns Services and EndpointSlices into iptables rules on its node.',
  haproxy: 'Forwards each connection to an API server that passes its health check.',
  keepalived: 'Moves the virtual IP to another load balancer when the active one fails.',
  kubectl: 'Turns your commands into HTTPS requests to the API server.',
};

/** Looked up by `client server`, then by client alone. */
export const CONNECTION_SUMMARIES: Readonly<Partial<Record<Name | `${Name} ${Name}`, string>>> = {
  'etcd etcd': 'Members exchange Raft heartbeats, votes and log entries on port 2380.',
  'kube-apiserver etcd': 'The API server reads, writes and watches objects in etcd on port 2379.',
  'kube-apiserver kubelet': 'The API server calls port 10250 for logs, exec and port-forward.',
  'kubelet containerd': 'The kubelet manages containers through CRI calls on a Unix socket.',
  'kubectl etcd': '`etcdctl` sends reads and writes to this member on port 2379.',
  kubelet: 'The kubelet watches for its pods, reports status and renews its node’s Lease.',
  'kube-proxy': 'kube-proxy watches the API for changes to Services and EndpointSlices.',
  'kube-scheduler': 'The scheduler watches for unscheduled pods and writes their bindings.',
  'kube-controller-manager': 'Controllers watch objects and make their changes through the API.',
  haproxy: 'HAProxy health-checks this API server and forwards connections while it passes.',
  keepalived: 'The active load balancer sends VRRP adverts; the backup takes over if they stop.',
  kubectl: 'kubectl sends its requests to the server address in your kubeconfig.',
};

export const WORKLOAD_SUMMARIES: Readonly<Record<string, string>> = {
  Deployment: 'Declares how many replicas to run, and rolls out changes through ReplicaSets.',
  ReplicaSet: 'Keeps a set number of identical pods running, replacing any that are deleted.',
  ReplicationController: 'Keeps a set number of pods running. Deployments have superseded it.',
  StatefulSet: 'Runs pods with stable names, and gives each its own PersistentVolumeClaims.',
  DaemonSet: 'Runs one pod on every eligible node.',
  Job: 'Runs pods until enough of them complete successfully.',
  CronJob: 'Creates Jobs on a schedule.',
};
