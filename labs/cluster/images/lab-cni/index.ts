/*
 * lab-cni, the network add-on for clusters that the reader builds. There is no such real image.
 *
 * Like Flannel, it runs as a DaemonSet and writes each node's CNI configuration from the node's
 * `spec.podCIDR`. It installs no binaries and no routes: the lab has the standard plugins built in
 * (kubelet/runtime/pod-network.ts), and its network already routes between the nodes' ranges.
 */
import { loadModule, type Program } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';

export const CNI_IMAGE = 'registry.example.com/lab-cni:1.0';

const program: Program = function* (process) {
  const { runAgent } = yield* loadModule('lab-cni');
  return yield* runAgent(process);
};

export const cniImage: Image = {
  programs: new Map([['/lab-cni', program]]),
  files: {},
  entrypoint: ['/lab-cni'],
  command: [],
  size: 4_200_000,
};
