import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'balancer',
  title: 'Fail the API servers and their load balancer',
  summary:
    'Three API servers run behind HAProxy. Stop two, freeze one, then power off the load ' +
    'balancer itself.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'one-left',
      title: 'Stop two API servers',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text: 'Stop two of the three API servers. Then try to create a ConfigMap.',
      done: 'one API server was enough.',
      hints: [
        'Move `kube-apiserver.yaml` out of `/etc/kubernetes/manifests` on two nodes.',
        'Give the health checks about ten seconds, then run `kubectl create configmap NAME`.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/` and the same ' +
          'for `cp-2`, then `sleep 15; kubectl create configmap last-one`.',
      ],
      solution: [
        'for n in 1 2; do ssh cp-$n mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; done',
        'sleep 15; kubectl create configmap one-is-enough',
      ],
    },
    {
      id: 'list',
      title: 'Check HAProxy’s backends',
      view: 'architecture',
      highlight: ['haproxy'],
      text: 'Restart both API servers. When all three are ready, read HAProxy’s statistics.',
      done: 'all three backends are up, with uneven connection counts.',
      hints: [
        'Move the manifests back, and wait until the diagram shows all three API servers as ' +
          'ready.',
        'HAProxy serves its statistics at `http://lb:8404/stats;csv`.',
        "Run `curl -s 'http://lb:8404/stats;csv' | grep cp-`.",
      ],
      solution: [
        'for n in 1 2; do ssh cp-$n mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/; done',
        "sleep 40; curl -s 'http://lb:8404/stats;csv' | grep cp- | cut -d, -f2,5,18",
      ],
    },
    {
      id: 'frozen',
      title: 'Freeze an API server',
      view: 'architecture',
      highlight: ['cp-2/kube-apiserver'],
      text: 'Freeze the API server on `cp-2`. Wait a little over a minute, then list the nodes.',
      done: 'HAProxy took it out of rotation, and only its own node was affected.',
      hints: [
        '`SIGSTOP` freezes a process.',
        '`pkill -STOP` takes a process name. Run it on `cp-2`.',
        'Run `ssh cp-2 pkill -STOP kube-apiserver; sleep 70; kubectl get nodes`.',
      ],
      solution: ['ssh cp-2 pkill -STOP kube-apiserver; sleep 70; kubectl get nodes'],
    },
    {
      id: 'dark',
      title: 'Power off the load balancer',
      view: 'architecture',
      highlight: ['lb'],
      text:
        'Resume the API server, then power off `lb` in the diagram. Wait a minute, and list ' +
        'the nodes directly from an API server.',
      done: 'the control plane is healthy, but it gets no heartbeats from the workers.',
      hints: [
        '`pkill -CONT` undoes `-STOP`. Select `lb` in the diagram to power it off.',
        '`kubectl --server=https://cp-1:6443` bypasses the load balancer.',
        'Power off `lb`, wait 75 seconds, then run `kubectl --server=https://cp-1:6443 get ' +
          'nodes`.',
      ],
      solution: [
        'ssh cp-2 pkill -CONT kube-apiserver; sleep 30',
        { kind: 'power-off', machine: 'lb' },
        'sleep 75; kubectl --server=https://cp-1:6443 get nodes',
      ],
    },
    {
      id: 'given-up',
      title: 'Wait six minutes',
      view: 'workloads',
      highlight: ['worker-1', 'worker-2'],
      text: 'Wait six minutes. Then list the pods and `curl` the website on `worker-1`.',
      done: 'six minutes into the outage, you’ve checked the pods and the website.',
      hints: [
        'Use `sleep` to wait. The lab fast-forwards through it.',
        'List the pods with `--server`, then `curl http://worker-1/`.',
        'Run `sleep 360; kubectl --server=https://cp-1:6443 get pods; curl http://worker-1/`.',
      ],
      solution: ['sleep 360; kubectl --server=https://cp-1:6443 get pods; curl http://worker-1/'],
    },
    {
      id: 'returned',
      title: 'Restore the load balancer',
      view: 'architecture',
      highlight: ['lb'],
      text: 'Power on `lb`. Wait two minutes, then `curl` the website.',
      done: 'the kubelets reconnected, saw the evictions and stopped the pods.',
      hints: [
        'Select `lb` in the diagram, and choose “Power on”.',
        'The kubelets back off between attempts to reconnect, so give them two minutes.',
        'Power on `lb`, wait two minutes, then run `curl http://worker-1/`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'lb' },
        'sleep 120; kubectl get pods; curl http://worker-1/',
      ],
    },
  ],
};
