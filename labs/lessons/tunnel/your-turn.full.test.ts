import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { lesson } from './lesson.ts';

const rule = (options: string): string => `ssh worker-1 iptables ${options}`;
const KUBELET = 'INPUT -p tcp --dport 10250';

testAttempts(lesson, [
  {
    what: 'an ACCEPT rule inserted before the DROP rule',
    lines: [rule(`-A ${KUBELET} -j DROP`), rule('-I INPUT -s cp-1 -j ACCEPT')],
  },
  {
    what: 'a negated match, which the lab refuses instead of ignoring',
    lines: [rule(`-A ${KUBELET} ! -s 10.0.0.21 -j DROP`)],
    refusal: 'This lab doesn’t simulate that',
  },
  {
    what: 'an ACCEPT rule for the workstation only',
    lines: [rule(`-A ${KUBELET} -s 10.0.0.5 -j ACCEPT`), rule(`-A ${KUBELET} -j DROP`)],
    refusal: 'would time out',
  },
  {
    what: 'blocking only the workstation',
    lines: [rule(`-A ${KUBELET} -s 10.0.0.5 -j DROP`)],
    refusal: 'can still connect',
  },
  {
    what: 'closing every port',
    lines: [rule('-A INPUT -s 10.0.0.21 -j ACCEPT'), `${rule('-A INPUT -j DROP')} &`],
    refusal: 'blocks too much',
  },
]);
