// Solutions other than the printed one, which the shared tests cover. See docs/testing.md.
import { testAttempts } from '../../../../tests/lessons/test-attempts.ts';
import { lesson } from './lesson.ts';

testAttempts(lesson, [
  {
    what: 'restarting the kubelet instead of starting it',
    lines: ['kubectl get nodes', 'ssh worker-1 systemctl restart kubelet'],
  },
  {
    what: 'restarting the container runtime',
    lines: ['ssh worker-1 systemctl restart containerd'],
    refusal: 'Nothing on `worker-1` is sending heartbeats',
  },
]);
