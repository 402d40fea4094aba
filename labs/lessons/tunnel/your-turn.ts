/** Checks the firewall task by testing connectivity, so any rules with the right effect pass. */
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export const KUBELET_PORT = 10_250;

export function checkFirewall({ canConnect, scene }: LabView): string | undefined {
  const reaches = (from: string, port: number): boolean =>
    canConnect?.(from, 'worker-1', port) ?? true;
  if (countServing(scene, 'kube-apiserver') === 0) return 'The API server is down. Restore it.';
  if (!reaches('cp-1', KUBELET_PORT)) {
    return '`kubectl logs web-1` would time out now. Which host connects to the kubelet for it?';
  }
  if (!reaches('workstation', 80) || !reaches('workstation', 22)) {
    return 'That blocks too much. Your workstation still needs the web server and `ssh`.';
  }
  if (canConnect?.('worker-1', 'lb', 6443) === false) {
    return 'That blocks too much. The kubelet can’t send its heartbeats any more.';
  }
  const others = scene.machines.filter(({ name }) => name !== 'cp-1' && name !== 'worker-1');
  const open = others.filter(({ name }) => reaches(name, KUBELET_PORT));
  if (open.length === 0) return undefined;
  return open.length === others.length
    ? `Port ${KUBELET_PORT} on \`worker-1\` is open to every host.`
    : `\`${open[0]!.name}\` can still connect to port ${KUBELET_PORT}, and doesn’t need to.`;
}
