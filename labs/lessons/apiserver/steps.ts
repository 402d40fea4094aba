import type { LessonText } from '../steps.ts';

const ROLE = 'kubectl create role pod-watcher -n kube-system --verb=list,watch --resource=pods';
const BINDING =
  'kubectl create rolebinding pod-watcher -n kube-system --role=pod-watcher --user=bob';

export const words: LessonText = {
  id: 'apiserver',
  title: 'Send requests to the API server',
  summary:
    'Test authentication, grant access with RBAC, send an invalid object and watch for ' +
    'changes. Then stop the API server.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'stranger',
      title: 'Send a request without credentials',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      showsApiStages: true,
      text: 'Use `curl` to request the list of nodes from the API server, without any credentials.',
      done: 'the API server identified you as `system:anonymous` and returned 403.',
      hints: [
        'The API endpoint is `https://lb:6443`.',
        'Nodes are at `/api/v1/nodes`. `curl -k` skips certificate verification.',
        'Run `curl -k https://lb:6443/api/v1/nodes`.',
      ],
      solution: ['curl -k https://lb:6443/api/v1/nodes'],
    },
    {
      id: 'wrong-proof',
      title: 'Send an invalid token',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      showsApiStages: true,
      text: 'Repeat the request with a made-up bearer token. Compare the two responses.',
      done: 'authentication failed, so the API server returned 401.',
      hints: [
        'A bearer token goes in the `Authorization` header.',
        "Add `-H 'Authorization: Bearer let-me-in'` to the command.",
        "Run `curl -k -H 'Authorization: Bearer let-me-in' https://lb:6443/api/v1/nodes`.",
      ],
      solution: ["curl -k -H 'Authorization: Bearer let-me-in' https://lb:6443/api/v1/nodes"],
    },
    {
      id: 'right',
      title: 'Grant access with RBAC',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      showsApiStages: true,
      text: 'Give the user `alice` permission to list nodes. Then impersonate her to test it.',
      done: 'the role defines the permission, and the binding grants it to Alice.',
      hints: [
        'You need a role, and a binding that grants it to the user `alice`.',
        'Nodes aren’t namespaced, so use a `clusterrole` and a `clusterrolebinding`. `--as ' +
          'alice` impersonates her.',
        'Run `kubectl create clusterrole node-reader --verb=get,list --resource=nodes`, then ' +
          '`kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader ' +
          '--user=alice`, then `kubectl get nodes --as alice`.',
      ],
      solution: [
        'kubectl create clusterrole node-reader --verb=get,list --resource=nodes',
        'kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader ' +
          '--user=alice',
        'kubectl get nodes --as alice',
      ],
    },
    {
      id: 'checked',
      title: 'Test validation',
      view: 'architecture',
      highlight: ['kube-apiserver', 'etcd'],
      showsApiStages: true,
      text:
        'Create one ConfigMap with capital letters in its name and one with a valid name. ' +
        'Check which of them reached etcd.',
      done: 'the invalid object never reached etcd.',
      hints: [
        '`kubectl create configmap` takes a name.',
        'Use lowercase letters, digits and hyphens for the valid name. `etcdctl get` reads ' +
          'keys from etcd.',
        'Run `kubectl create configmap Opening_Hours`, then `kubectl create configmap ' +
          'opening-hours`, then `ssh cp-1 etcdctl get /registry/configmaps/default --prefix ' +
          '--keys-only`.',
      ],
      solution: [
        'kubectl create configmap Opening_Hours --from-literal=monday=9-17',
        'kubectl create configmap opening-hours --from-literal=monday=9-17',
        'ssh cp-1 etcdctl get /registry/configmaps/default --prefix --keys-only',
      ],
    },
    {
      id: 'watch',
      title: 'Watch ConfigMaps',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      showsApiStages: true,
      text: 'Start watching ConfigMaps in the background, then create another one.',
      done: 'the API server streamed the change to your watch.',
      hints: [
        'Add `--watch` to `kubectl get`. A trailing `&` runs a command in the background.',
        '`timeout 180` stops a command after three minutes.',
        'Run `timeout 180 kubectl get configmaps --watch &`, then `kubectl create configmap menu`.',
      ],
      solution: [
        'timeout 180 kubectl get configmaps --watch &',
        'sleep 1; kubectl create configmap menu --from-literal=soup=tomato',
      ],
    },
    {
      id: 'shut',
      title: 'Stop the API server, then a container',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text:
        'Stop the API server, then the nginx container on `worker-1`. Wait 15 seconds and ' +
        '`curl` that node.',
      done: 'the kubelet restarted nginx without the API server.',
      hints: [
        'To stop the API server, move its manifest out of `/etc/kubernetes/manifests` on `cp-1`.',
        'Run `crictl stop` on the node where the container is running.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/` and wait 10 ' +
          "seconds. Then run `ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'`, wait " +
          'again, and run `curl http://worker-1/`.',
      ],
      solution: [
        'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 10; kubectl ' +
          'get nodes',
        "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'; sleep 15; curl http://worker-1/",
      ],
    },
    {
      id: 'open',
      title: 'Restart the API server',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text: 'Move the manifest back, wait 30 seconds and list the ConfigMaps.',
      done: 'your ConfigMaps survived, because they’re stored in etcd.',
      hints: [
        'The manifest belongs in `/etc/kubernetes/manifests` on `cp-1`.',
        'The API server can take up to 30 seconds to become ready.',
        'Run `ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/`, wait 30 ' +
          'seconds, then run `kubectl get configmaps`.',
      ],
      solution: [
        'ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/; sleep 30; kubectl ' +
          'get configmaps',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Grant least privilege',
      isUnguided: true,
      view: 'architecture',
      highlight: ['kube-apiserver'],
      showsApiStages: true,
      text:
        'Let `bob` run `kubectl get pods -n kube-system --watch`, and give him no other ' +
        'access.',
      done: 'the only thing Bob can do is watch the pods in `kube-system`.',
      hints: [
        'Run Bob’s command with `--as bob`. Each error names a verb, a resource and a ' +
          'namespace.',
        'The command needs `list` and `watch`. A RoleBinding applies only in its own ' +
          'namespace.',
        `Delete any broader binding. Run \`${ROLE}\`, then \`${BINDING}\`.`,
      ],
      solution: [ROLE, BINDING, 'kubectl auth can-i watch pods -n kube-system --as bob'],
    },
  ],
};
