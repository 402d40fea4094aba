/* Repairs what a kubelet leaves undone until it has reached an API server. */
import type { ContainerRuntime, KubeletView } from '../../cluster/kubelet/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import { staticPodNames } from '../../topology/static-pods.ts';
import type { Action } from '../../topology/action.ts';
import { command, managedMachines, type RepairContext } from './repair-context.ts';

const SOCKET_PATH = '/run/containerd/containerd.sock';

export function viewKubelet({ systemd }: Machine): KubeletView | undefined {
  return systemd.find('kubelet.service')?.mainProcess?.view?.() as KubeletView | undefined;
}

/** Stops the containers of removed or edited manifests, and has the kubelet start afresh. */
export function* findStalePodActions(context: RepairContext): Generator<Action> {
  for (const machine of managedMachines(context)) {
    const view = viewKubelet(machine);
    if (!view?.awaitsApi) continue;
    const stale = staleContainers(machine, view).join('|');
    if (stale === '' && !view.pods.some(({ isHeld }) => isHeld)) continue;
    const stop = stale && `crictl stop $(crictl ps -q --name "${stale}"); `;
    yield command(context, machine, `systemctl stop kubelet; ${stop}systemctl start kubelet`);
  }
}

/**
 * True if the step is about a broken manifest that the kubelet wouldn't replace once it's fixed.
 * The repair then has to bring the API up before it breaks the manifest again.
 */
export function needsApiFirst({ cluster, starts }: RepairContext): boolean {
  return starts.some(
    (start) =>
      start.kind === 'file' &&
      start.brokenPod !== undefined &&
      viewKubelet(cluster.machine(start.machine))?.awaitsApi,
  );
}

function staleContainers({ sockets }: Machine, { pods }: KubeletView): string[] {
  const runtime = sockets.connect<ContainerRuntime>(SOCKET_PATH);
  if (typeof runtime === 'string') return [];
  const stale = [...runtime.store.containers.values()].filter(
    ({ sandbox, state }) =>
      state === 'running' && !pods.some(({ isHeld, uid }) => uid === sandbox.podUid && !isHeld),
  );
  return staticPodNames.filter((name) => stale.some((container) => container.name === name));
}
