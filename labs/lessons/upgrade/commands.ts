/* The commands of the steps' solutions. The solver puts in the versions of the reader's lab. */
export const SWITCH_REPOSITORY =
  'for n in cp-{1,2,3} worker-{1,2}; do ssh $n ' +
  "'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'; done";

export const LIST_IMAGES =
  'kubectl get pods -n kube-system -l component=kube-apiserver ' +
  '-o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image';

export function install(node: string, ...packages: readonly string[]): string {
  const names = packages.join(' ');
  const versions = packages.map((name) => `${name}=1.36.3-1.1`).join(' ');
  return (
    `ssh ${node} 'apt-mark unhold ${names} && apt-get install -y ${versions} && ` +
    `apt-mark hold ${names}'`
  );
}

export function upgradeKubelet(node: string): string[] {
  return [
    `kubectl drain ${node} --ignore-daemonsets --timeout=2m`,
    install(node, 'kubelet', 'kubectl'),
    `ssh ${node} 'systemctl daemon-reload && systemctl restart kubelet'`,
    `kubectl uncordon ${node}`,
  ];
}

export function upgradeNode(node: string): string[] {
  return [install(node, 'kubeadm'), `ssh ${node} kubeadm upgrade node`];
}

export function upgradeWorker(node: string): string[] {
  return [...upgradeNode(node), ...upgradeKubelet(node)];
}

export const COUNT_RESULTS = "cut -d' ' -f2 traffic.log | sort | uniq -c";
export const KUBEADM_HINT = 'Release the hold, install `kubeadm=1.36.3-1.1`, and hold it again.';

export const drain = (node: string): string => upgradeKubelet(node)[0]!;
export const replaceKubelet = (node: string): string =>
  upgradeKubelet(node).slice(1, 3).join(' && ');
