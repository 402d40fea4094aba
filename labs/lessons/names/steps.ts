import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'names',
  title: 'Break cluster DNS and the pod network',
  summary:
    'Resolve a Service by name, read the CoreDNS query log, then freeze kube-proxy and ' +
    'remove the CNI configuration on a node.',
  minutes: 25,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'name',
      title: 'Reach a Service by name',
      view: 'network',
      highlight: ['Service/shop'],
      text:
        'Create the Deployment `shop` with a Service, and a `busybox` pod named `tools`. ' +
        'Fetch `http://shop/` from that pod.',
      done: 'the pod reached the Service by name.',
      hints: [
        '`kubectl exec` runs a command in a pod.',
        '`busybox` includes `wget`, and `wget -qO- URL` prints a page.',
        'Once the pod is running, run `kubectl exec tools -- wget -qO- http://shop/`.',
      ],
      solution: [
        'kubectl create deployment shop --image=nginx --replicas=2',
        'kubectl expose deployment shop --port=80',
        'kubectl run tools --image=busybox -- sleep infinity; sleep 8',
        'kubectl exec tools -- wget -qO- http://shop/',
      ],
    },
    {
      id: 'outside',
      title: 'Query CoreDNS from a node',
      view: 'network',
      highlight: ['Service/kube-dns'],
      text:
        '`worker-1` can’t resolve `shop` by itself. From there, query CoreDNS at `10.96.0.10`' +
        ' for the Service’s fully qualified name.',
      done: 'a node can query CoreDNS too, if it names the server.',
      hints: [
        '`nslookup NAME SERVER` queries a specific DNS server.',
        'The fully qualified name is `shop.default.svc.cluster.local`.',
        'Run `ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10`.',
      ],
      solution: ['ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10'],
    },
    {
      id: 'questions',
      title: 'Read the DNS query log',
      view: 'network',
      highlight: ['Service/kube-dns'],
      text:
        'Turn on query logging in CoreDNS. Request `http://example.com/` from `tools`, then ' +
        'read the CoreDNS logs.',
      done: 'the log shows how many queries one lookup takes.',
      hints: [
        'Add the `log` plugin to the `coredns` ConfigMap. The chapter has the command.',
        '`kubectl logs -n kube-system -l k8s-app=kube-dns` prints the logs.',
        'Run the solution’s commands. They edit the ConfigMap, restart CoreDNS, send the ' +
          'request and read the logs.',
      ],
      solution: [
        'kubectl get configmap coredns -n kube-system -o yaml | ' +
          "sed 's/errors/log/' | kubectl apply -f -",
        'kubectl rollout restart deployment coredns -n kube-system; sleep 20',
        'kubectl exec tools -- wget -qO- http://example.com/',
        "kubectl logs -n kube-system -l k8s-app=kube-dns | grep example | cut -d' ' -f7,12 | " +
          'sort | uniq -c',
      ],
    },
    {
      id: 'stale',
      title: 'Replace CoreDNS while kube-proxy is frozen',
      view: 'network',
      highlight: ['Service/kube-dns'],
      text:
        'Freeze kube-proxy on the node that runs `tools`, and delete the CoreDNS pods. Then ' +
        'fetch `http://shop/` from `tools` again.',
      done: 'the new CoreDNS pods are running, but this node’s rules point at the old ones.',
      hints: [
        '`kubectl get pod tools -o wide` shows its node.',
        'Use `pkill -STOP kube-proxy` there. The CoreDNS pods have the label ' +
          '`k8s-app=kube-dns`.',
        'Then run `kubectl exec tools -- wget -qO- http://shop/`, and wait ten seconds.',
      ],
      solution: [
        "node=$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')",
        'ssh $node pkill -STOP kube-proxy',
        'kubectl delete pods -n kube-system -l k8s-app=kube-dns; sleep 15',
        'kubectl exec tools -- wget -qO- http://shop/',
      ],
    },
    {
      id: 'awake',
      title: 'Resume kube-proxy',
      view: 'network',
      highlight: ['kube-proxy'],
      text: 'Resume kube-proxy, then fetch `http://shop/` from `tools` once more.',
      done: 'kube-proxy synced its rules, and DNS works again.',
      hints: [
        'The signal is `CONT`.',
        'Give it a few seconds to sync.',
        'Run `ssh $node pkill -CONT kube-proxy`, wait a few seconds, then repeat the request.',
      ],
      solution: [
        "node=$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')",
        'ssh $node pkill -CONT kube-proxy; sleep 5',
        'kubectl exec tools -- wget -qO- http://shop/ | grep title',
      ],
    },
    {
      id: 'plugin',
      title: 'Remove the CNI configuration',
      view: 'architecture',
      highlight: ['worker-1'],
      text:
        'On `worker-1`, rename the file in `/etc/cni/net.d` and check the node’s status. Then' +
        ' restore the file.',
      done: 'the node was `NotReady` for as long as it had no CNI configuration.',
      hints: [
        'Use `mv`. The new name must not end in `.conflist`.',
        'The kubelet takes up to 15 seconds to report it. `kubectl describe node worker-1` ' +
          'shows the reason.',
        'Run the solution’s commands.',
      ],
      solution: [
        'ssh worker-1 "cd /etc/cni/net.d; mv 10-containerd-net.conflist off"; sleep 15',
        "kubectl describe node worker-1 | grep -o 'Network plugin.*'",
        'ssh worker-1 "cd /etc/cni/net.d; mv off 10-containerd-net.conflist"; sleep 15',
        'kubectl get nodes',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Reach the shop from another namespace',
      isUnguided: true,
      view: 'network',
      highlight: ['Service/shop'],
      text:
        'Make `http://shop/` work from the pod `client` in `billing`, without changing the ' +
        'URL or running a second shop. Then send the request.',
      done: 'for the client, `shop` now resolves to the Service in `default`.',
      hints: [
        'Read `/etc/resolv.conf` in `client`. Which fully qualified name does it try first?',
        'That name would exist if `billing` had a Service called `shop`. One Service type is ' +
          'only a DNS alias.',
        'Run `kubectl create service externalname shop -n billing --external-name ' +
          'shop.default.svc.cluster.local`, wait 30 seconds for cached answers to expire, then ' +
          'repeat the request.',
      ],
      solution: [
        'kubectl create service externalname shop -n billing --external-name ' +
          'shop.default.svc.cluster.local',
        'sleep 30; kubectl exec -n billing client -- wget -qO- http://shop/',
      ],
    },
  ],
};
