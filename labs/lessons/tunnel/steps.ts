import type { LessonText } from '../steps.ts';

const FORWARD = 'kubectl port-forward service/shop 8080:80 > /dev/null';

export const words: LessonText = {
  id: 'tunnel',
  title: 'Follow logs and port-forward to a pod',
  summary:
    'Read a pod’s log, block the kubelet’s port, forward a local port and stop the API ' +
    'server to see what each command depends on.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'fetch',
      title: 'Read a pod’s log',
      view: 'architecture',
      highlight: ['Pod/web-1'],
      text: 'Curl the web server on `worker-1`, then find your request in the log of `web-1`.',
      done: 'the API server fetched that line from the kubelet on `worker-1`.',
      hints: [
        '`kubectl logs` prints a container’s output.',
        '`--tail=1` prints only the last line.',
        'Run `curl http://worker-1/`, then `kubectl logs web-1 --tail=1`.',
      ],
      solution: ['curl http://worker-1/', 'kubectl logs web-1 --tail=1'],
    },
    {
      id: 'closed',
      title: 'Block the kubelet’s port',
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text: 'Block port 10250 on `worker-1`. Then curl its web server, and try to read the log.',
      done: 'nginx responds, but `kubectl logs` times out.',
      hints: [
        'Add a `DROP` rule with `iptables`.',
        '`kubectl logs` takes half a minute to time out.',
        'Run `ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP`, then repeat the ' +
          '`curl` and the `kubectl logs`.',
      ],
      solution: [
        'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP',
        'curl http://worker-1/',
        'kubectl logs web-1 --tail=1',
      ],
    },
    {
      id: 'forward',
      title: 'Forward a local port',
      view: 'network',
      highlight: ['Service/shop'],
      text:
        'Create the Deployment `shop` with three replicas of `nginx`, and a Service for it. ' +
        'Forward local port 8080 to the Service, then curl `localhost:8080`.',
      done: 'port 8080 on your workstation reaches the shop.',
      hints: [
        '`kubectl port-forward` runs until you stop it. End the line with `&` to run it in ' +
          'the background.',
        'If port 10250 is still blocked on a worker, clear its rules first with `iptables ' +
          '-F`.',
        `Run \`${FORWARD} &\`, then \`curl http://localhost:8080/\`.`,
      ],
      solution: [
        'kubectl create deployment shop --image=nginx --replicas=3; sleep 5',
        'kubectl expose deployment shop --port=80; sleep 2',
        `${FORWARD} & sleep 2; curl http://localhost:8080/`,
      ],
    },
    {
      id: 'lost',
      title: 'Replace the pods',
      view: 'network',
      highlight: ['Service/shop'],
      text: 'Delete the `shop` pods so that they’re replaced. Curl `localhost:8080` again.',
      done: 'the Service has new pods, but your forward was tied to an old one.',
      hints: [
        '`kubectl delete pods -l app=shop` deletes them all.',
        'The forward has to be working before you delete the pods. Restart it if it has ' +
          'exited.',
        'Run `kubectl delete pods -l app=shop; sleep 5`, then `curl http://localhost:8080/`.',
      ],
      solution: [
        `${FORWARD} & sleep 2; curl http://localhost:8080/`,
        'kubectl delete pods -l app=shop; sleep 5',
        'curl http://localhost:8080/',
      ],
    },
    {
      id: 'without',
      title: 'Stop the API server',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text:
        'On `cp-1`, move the API server’s manifest out of its directory. Curl the web server ' +
        'on `worker-1`, and try to read its log.',
      done: 'nginx still serves requests, but `kubectl logs` fails.',
      hints: [
        'The manifest is `/etc/kubernetes/manifests/kube-apiserver.yaml`.',
        'Give the API server ten seconds to stop.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 10`, ' +
          'then `curl http://worker-1/` and `kubectl logs web-1`.',
      ],
      solution: [
        'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 10',
        'curl http://worker-1/',
        'kubectl logs web-1 --tail=1',
        'ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/',
        'sleep 40',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Lock down the kubelet’s port',
      isUnguided: true,
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text:
        'On `worker-1`, close port 10250 to every host that doesn’t need it. `kubectl logs`, ' +
        'the web server and `ssh` must keep working.',
      done:
        'only the API server’s host can reach the kubelet, and that’s all `kubectl logs` ' +
        'needs.',
      hints: [
        'Run `kubectl logs web-1` and follow it in the Requests tab. Which host connects to ' +
          'the kubelet?',
        'It’s the API server on `cp-1`, and `kubectl get nodes -o wide` shows its IP. Accept ' +
          'that source before you drop the rest.',
        'On `worker-1`, run `iptables -A INPUT -p tcp --dport 10250 -s 10.0.0.21 -j ACCEPT`, ' +
          'then `iptables -A INPUT -p tcp --dport 10250 -j DROP`.',
      ],
      solution: [
        'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -s 10.0.0.21 -j ACCEPT',
        'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP',
        'kubectl logs web-1 --tail=1',
      ],
    },
  ],
};
