import type { Problem } from './problem.ts';

export const nodeProblems: readonly Problem[] = [
  {
    id: 'node-not-ready',
    title: 'Node NotReady: Kubelet stopped posting node status',
    topology: 'stacked-1-2',
    setup: ['ssh worker-1 systemctl stop kubelet', 'sleep 60', 'kubectl get nodes'],
    command: "kubectl get node worker-1 -o yaml | grep -B4 'type: Ready'",
    message: 'message: Kubelet stopped posting node status.\nreason: NodeStatusUnknown',
  },
  {
    id: 'runtime-down',
    title: 'container runtime is down',
    topology: 'stacked-1-2',
    setup: ['ssh worker-1 systemctl stop containerd', 'sleep 50', 'kubectl get nodes'],
    command: "kubectl get node worker-1 -o yaml | grep -B4 'type: Ready'",
    message: 'message: container runtime is down\nreason: KubeletNotReady',
  },
  {
    id: 'cni-not-initialized',
    title: 'NetworkPluginNotReady: cni plugin not initialized',
    topology: 'stacked-1-2',
    setup: ["ssh worker-1 'mv /etc/cni/net.d/* /opt/'", 'sleep 30', 'kubectl get nodes'],
    command: "kubectl get node worker-1 -o yaml | grep -B4 'type: Ready'",
    message:
      'container runtime network not ready: NetworkReady=false ' +
      'reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin ' +
      'not initialized',
  },
  {
    id: 'evicted',
    title: 'Evicted: The node was low on resource',
    topology: 'stacked-1-2',
    setup: [
      'kubectl run cache --image=polinux/stress -- stress --vm 1 --vm-bytes 4G --vm-hang 0',
      'sleep 30',
      'kubectl get pods',
    ],
    command: "kubectl describe pod cache | grep -E '^(Reason|Message):'",
    message: 'Reason: Evicted\nMessage: The node was low on resource: memory.',
  },
  {
    id: 'disk-pressure',
    title: 'DiskPressure',
    topology: 'stacked-1-2',
    setup: ['ssh worker-1 fallocate -l 17G /var/log/debug.log', 'sleep 20'],
    command: "kubectl get node worker-1 -o yaml | grep -B4 'type: DiskPressure'",
    message: 'message: kubelet has disk pressure\nreason: KubeletHasDiskPressure',
  },
  {
    id: 'kubelet-unreachable',
    title: 'kubectl logs or exec: dial tcp 10250: i/o timeout',
    topology: 'stacked-1-2',
    setup: [
      'kubectl run shop --image=nginx',
      'kubectl wait --for=condition=Ready pod/shop',
      'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP',
      'ssh worker-2 iptables -A INPUT -p tcp --dport 10250 -j DROP',
    ],
    command: 'kubectl logs shop',
    message:
      'Error from server: Get "https://…:10250/containerLogs/default/shop/shop": dial ' +
      'tcp …:10250: i/o timeout',
  },
  {
    id: 'join-fails',
    title: "kubeadm join: couldn't validate the identity of the API Server",
    topology: 'stacked-1-2',
    setup: [
      'JOIN=$(ssh cp-1 kubeadm token create --ttl 10s --print-join-command)',
      'ssh worker-2 kubeadm reset --force',
      'kubectl delete node worker-2',
      'sleep 20',
    ],
    command: 'ssh worker-2 $JOIN',
    message:
      "error execution phase preflight: couldn't validate the identity of the API Server: " +
      'could not find a JWS signature in the cluster-info ConfigMap for token ID "…"',
  },
  {
    id: 'old-version-after-upgrade',
    title: 'Nodes show the old version after an upgrade',
    topology: 'stacked-3-2-previous',
    setup: [
      'ssh cp-1 sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list',
      "ssh cp-1 'apt-get update && apt-mark unhold kubeadm && apt-get install -y kubeadm'",
      'ssh cp-1 kubeadm upgrade apply v1.36.3 --yes',
    ],
    command: 'kubectl get node cp-1',
    message: 'NAME   STATUS   …   VERSION\ncp-1   Ready    …   v1.35.7',
  },
];
