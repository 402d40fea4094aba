import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'lifecycle-hang-after-startup',
    step: '/lifecycle/#liveness-and-startup-probes',
    topic: 'What each kind of probe does',
    ask:
      'A container’s startup probe allows five minutes, and its liveness probe allows 30 seconds ' +
      'of failures. The application starts in one minute, passes the startup probe, and hangs ' +
      'right afterward. How long until the kubelet decides to restart it?',
    options: [
      {
        text: 'About 30 seconds',
        right: true,
        why: 'Once the startup probe has passed, the liveness probe takes over.',
      },
      {
        text: 'About four minutes',
        why:
          'Five minutes is an upper limit, not a fixed delay. Liveness checks begin as soon as ' +
          'the startup probe passes.',
      },
      {
        text: 'About five minutes',
        why:
          'The startup probe doesn’t run again after it has passed, so its allowance no longer ' +
          'applies.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/',
  },
  {
    id: 'lifecycle-clean-exit',
    step: '/lifecycle/#crashloopbackoff',
    topic: 'What the restart policy does after a clean exit',
    ask:
      'You run a database migration script as a Deployment with one replica. The script finishes ' +
      'in five seconds, and exits with code 0. What happens next?',
    options: [
      {
        text: 'It runs again and again, in new pods',
        why:
          'The pod still exists, so the ReplicaSet has nothing to replace. The kubelet restarts ' +
          'the container.',
      },
      {
        text: 'It doesn’t run again, and its pod remains',
        why: 'That needs the restart policy `OnFailure` or `Never`, as in a Job.',
      },
      {
        text: 'It doesn’t run again, and its pod is deleted',
        why:
          'A Deployment’s pod isn’t deleted when its container exits. The kubelet restarts the ' +
          'container, whatever its exit code.',
      },
      {
        text: 'It runs again and again, in the same pod',
        right: true,
        why:
          '`restartPolicy: Always` restarts a container even after a clean exit, so the pod ends ' +
          'up in `CrashLoopBackOff`.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/',
  },
  {
    id: 'lifecycle-refused-during-shutdown',
    step: '/lifecycle/#graceful-termination',
    topic: 'Why requests fail while a pod shuts down',
    ask:
      'On `SIGTERM`, your server stops listening, finishes its requests and exits within a ' +
      'second. Yet whenever you scale it down, a few new connections through its Service are ' +
      'refused. Which change helps?',
    options: [
      {
        text: 'A longer grace period for its pods',
        why: 'The grace period only delays `SIGKILL`. This server has exited long before that.',
      },
      {
        text: 'A shorter interval for its readiness probe',
        why: 'Deletion already marks the endpoint as not ready, without waiting for a probe.',
      },
      {
        text: 'A longer sleep in its `preStop` hook',
        right: true,
        why:
          'The sleep delays `SIGTERM`, so the server keeps listening while kube-proxy removes ' +
          'the pod from each node’s rules.',
      },
      {
        text: 'A higher threshold for its liveness probe',
        why: 'The server is stopping because its pod was deleted, not because a probe failed.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/',
  },
];
