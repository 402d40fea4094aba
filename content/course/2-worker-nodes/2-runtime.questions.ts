import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'runtime-what-still-answers',
    step: '/runtime/#find-the-cause',
    topic: 'Which tools work without the API server',
    ask:
      'In this cluster, you want to read etcd’s log. You try `kubectl logs` from your ' +
      'workstation, and `crictl logs` on `cp-1`. Which of them work?',
    figure: {
      lesson: 'runtime',
      after: 'broken',
      view: 'architecture',
      shows: ['kube-apiserver on cp-1: crashing', 'etcd on cp-1'],
    },
    options: [
      {
        text: 'Only `kubectl logs`',
        why:
          '`kubectl` needs the API server, which is crashing. `crictl` can read any container’s ' +
          'log on its node.',
      },
      {
        text: 'Only `crictl logs`',
        right: true,
        why:
          'The API server is crashing, but `crictl` talks to the node’s runtime over a local ' +
          'socket.',
      },
      {
        text: 'Both commands',
        why:
          'etcd is healthy, but `kubectl` gets every log through the API server, which is ' +
          'crashing.',
      },
      {
        text: 'Neither command',
        why: '`crictl` only needs the container runtime, which doesn’t depend on the API server.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/',
  },
  {
    id: 'runtime-same-sandbox',
    step: '/runtime/#stop-a-container',
    topic: 'What a pod’s sandbox keeps across a restart',
    ask:
      'A pod has two containers, `app` and `proxy`. `app` crashes, and the kubelet restarts it. ' +
      'What happens to the pod’s IP address, and to `proxy`?',
    options: [
      {
        text: 'The IP stays the same, and `proxy` keeps running',
        right: true,
        why: 'The sandbox holds the IP, and the kubelet starts a new `app` container inside it.',
      },
      {
        text: 'The IP stays the same, and `proxy` restarts',
        why: 'By default, the kubelet restarts only the container that exited.',
      },
      {
        text: 'The IP changes, and `proxy` keeps running',
        why: 'Both containers share the sandbox’s IP, and the sandbox outlives the crash.',
      },
      {
        text: 'The IP changes, and `proxy` restarts',
        why: 'That would take a new sandbox or a new pod. A crash causes neither.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/pods/',
  },
  {
    id: 'runtime-unparsable-manifest',
    step: '/runtime/#find-the-cause',
    topic: 'Where to look when a static pod has no container',
    ask:
      'You move the scheduler’s manifest out of its directory, edit it and move it back. Minutes ' +
      'later, the node has no scheduler container, not even one that has exited. Which log is ' +
      'most likely to say why?',
    options: [
      {
        text: 'The scheduler’s',
        why: 'That would explain a bad flag, but no container has started, so there’s no log.',
      },
      {
        text: 'The API server’s',
        why: 'A static pod starts from a file, without the API server’s approval.',
      },
      {
        text: 'The kubelet’s',
        right: true,
        why:
          'The kubelet reads the manifest. If it can’t parse the file, it logs the error and ' +
          'starts nothing.',
      },
      {
        text: 'containerd’s',
        why: 'The runtime never reads manifests, and hears nothing about one that was rejected.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/',
  },
];
