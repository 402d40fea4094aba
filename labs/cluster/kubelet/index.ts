/*
 * The kubelet: the agent on every machine of a cluster.
 *
 * It makes the pods of its machine be what they should be. Pods come from two places: from the API,
 * where a scheduler has bound them to this node, and from files in a folder, which need no API at
 * all. A control plane starts from such files: etcd, the API server and the controllers are *static
 * pods*.
 *
 *     /etc/kubernetes/manifests ── StaticPods ──┐                   ┌── Prober
 *     API server ── watchPods ──────────────────┴── PodWorkers ── PodWorker ── syncPod ── runtime
 *                     ▲  ▲  ▲                            ▲            │
 *                     │  │  └── ApiPods: status, mirrors ┼────────────┘
 *                     │  └── NodeStatusReporter          └── Pleg: what started, what died
 *                     └── NodeLease
 *
 * Nothing on the left half waits for the API: with every API server dead, static pods go on, are
 * probed, and are started again with growing pauses. What could not be told is told later.
 *
 * `runtime/` is containerd, `probes/` asks how containers are, `volumes/` gives them files, and
 * `server/` lets others look into the node. `kubelet.ts` is the program that ties the parts
 * together. `config/` loads its configuration, and `eviction/` protects a node under pressure.
 * `certificates/` obtains and renews its client certificate.
 *
 * What it leaves out: volumes that need storage, resource managers, image garbage collection,
 * and serving certificates signed by the cluster's CA.
 *
 * Source: Kubernetes v1.36 pkg/kubelet; cmd/kubelet/app/server.go for the start
 */
export { kubelet, type KubeletView } from './kubelet.ts';
export {
  makeContainerd,
  SOCKET_PATH,
  type ContainerRuntime,
  type ImageContent,
  type ImageTable,
  type Registry,
} from './runtime/index.ts';
export { containerdUnit } from './units.ts';
