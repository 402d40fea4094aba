import { powerOff } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { lesson } from './lesson.ts';

const removeMember = (n: number): string =>
  `ssh etcd-1 etcdctl member remove $(etcdctl member list | grep etcd-${n} | cut -d, -f1); sleep 6`;

testAttempts(lesson, [
  {
    what: 'removing one member after its host is off',
    lines: [powerOff('etcd-3'), 'sleep 10', removeMember(3), removeMember(2), powerOff('etcd-2')],
  },
  {
    what: 'removing only one member',
    lines: [removeMember(3), powerOff('etcd-3'), powerOff('etcd-2')],
    refusal: 'one of 2 members',
  },
]);

testKeyMoment(lesson, { step: 'two-members', cause: /etcd-2: powered off/, effect: /no quorum/ });
