/**
 * The predictions that an article answers before it would ask them: in its title, its opening, the
 * opening's demo or an earlier figure. By chapter and step, each has the words that tell.
 */
export const TOLD_PREDICTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '/essentials/worker-nodes/': { 'kube-proxy': 'kube-proxy sets up the rules that forward' },
  '/essentials/high-availability/': {
    stacked: 'so one can fail',
    external: 'one API server is enough',
  },
  '/scheduler/': { stays: 'it never moves a running pod' },
  '/kubelet/': { silent: 'The container is still running' },
  '/runtime/': { 'no-runtime': 'The container runs on' },
  '/proxy/': { frozen: 'using rules that kube-proxy wrote earlier' },
  '/tunnel/': { path: 'connects to the API server' },
  '/storage/': { unreachable: 'it won’t be replaced' },
  '/quorum/': { 'one-down': 'a write is committed once a quorum has stored it' },
  '/leases/': { 'go-on': 'comes back as a standby', 'holder-off': 'each renewal is valid for 15' },
  '/external/': {
    'two-planes': 'one API server is enough',
    'two-members': 'etcd only works with a quorum',
  },
  '/overload/': { crash: 'is nearly out of memory' },
  '/build-stacked/': { 'two-members': 'etcd has 2 of 2 members, and needs 2' },
  '/upgrade/': { apply: 'without downtime' },
};
