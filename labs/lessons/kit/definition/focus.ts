/** `haproxy` is the load balancer, and `tunnel` is the API server's connection to each kubelet. */
export const FOCUS_NAMES = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'haproxy',
  'kubelet',
  'containerd',
  'kube-proxy',
  'tunnel',
  'pods',
] as const;

export type FocusName = (typeof FOCUS_NAMES)[number];

/**
 * What the Architecture view draws during a step, besides kubectl and the control plane's hosts.
 * The workers collapse into one box unless it names `pods` or one of their components. That box
 * shows a workload if it names one, such as `Deployment/shop`.
 */
export type Focus = readonly (FocusName | `${string}/${string}`)[];

const WORKLOAD = /^(?:Deployment|StatefulSet|DaemonSet)\/(?:[a-z\d-]+\/)?[a-z\d.-]+$/;

/** Returns a sentence for each mistake. */
export function checkFocus(names: readonly string[]): string[] {
  const rest = names.filter((name) => !FOCUS_NAMES.some((known) => known === name));
  const choices = `${FOCUS_NAMES.join(', ')} or a workload, such as Deployment/shop`;
  const unknown = rest.filter((name) => !WORKLOAD.test(name));
  if (unknown.length > 0)
    return unknown.map((name) => `A focus can’t name “${name}”. Use ${choices}.`);
  if (rest.length > 1) return ['A focus can name only one workload.'];
  return rest.length > 0 && showsWorkers(names)
    ? [`${rest[0]} replaces the workers, so the focus can’t also name their pods or components.`]
    : [];
}

export function showsWorkers(focus: readonly string[]): boolean {
  const onWorkers = ['kubelet', 'containerd', 'kube-proxy', 'tunnel', 'pods'];
  return focus.some((name) => onWorkers.includes(name));
}
