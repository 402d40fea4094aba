import type { ChecklistTask } from '../kit/definition/steps.ts';
import { keyExists, stopped } from '../kit/starts/starts.ts';
import { declareLab, goal, partition, shown } from '../kit/tasks/index.ts';
import {
  bothSides,
  committed,
  defaultRead,
  downAtMost,
  failedRead,
  inAnyOrder,
  isolatedRead,
  localRead,
  memberStopped,
  smallestQuorum,
  statuses,
  timedOut,
  twoDown,
} from './failures.ts';
import { checkRigged } from './your-turn.ts';

const READ = 'etcdctl get course';
const TIMEOUT = 'context deadline exceeded';
const PUT_HINT = 'Use `etcdctl put`, with a key and a value.';

const setLinks = (kind: 'cut' | 'mend'): Required<ChecklistTask>['solution'] =>
  ['etcd-2', 'etcd-3'].map((to) => ({ kind, from: 'etcd-1', to }));

const ANY_MEMBER = /^etcd-\d/;
const twoStopped = [
  keyExists('course', 'etcdctl put course one-down'),
  stopped('etcd-2', 'etcd'),
  stopped('etcd-3', 'etcd'),
];

export const lab = declareLab({
  id: 'quorum',
  title: 'Lose and restore quorum',
  summary:
    'Stop one etcd member, then two, then partition the network, and see what happens to ' +
    'reads and writes.',
  minutes: 35,
  profile: 'etcd',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'leader',
      title: 'Find the leader',
      breaks: ANY_MEMBER,
      essentialAction: 'endpoint status',
      tasks: [
        {
          id: 'status',
          ...shown('Get each member’s status', 'etcdctl endpoint status --cluster -w table'),
          hint: '`--cluster` asks every member. Find `IS LEADER`, scrolling right if you need to.',
          prints: 'IS LEADER',
          marks: ['IS LEADER', 'true'],
          isKeyMoment: true,
          check: statuses,
        },
      ],
      done: 'one member is the leader. The term goes up with each election.',
    },
    {
      id: 'write',
      title: 'Write a value',
      keyView: 'etcd',
      inside: 'etcd',
      essentialAction: 'etcdctl put',
      tasks: [
        {
          id: 'put',
          ...shown('Store `started` under the key `course`', 'etcdctl put course started'),
          hint: '`put` takes a key and a value.',
          prints: 'OK',
          marks: ['OK'],
          isKeyMoment: true,
          check: committed('started'),
        },
      ],
      done: 'the leader replicated the write and committed it.',
    },
    {
      id: 'one-down',
      title: 'Stop one member and write',
      inside: 'etcd',
      isDiagramSpoiler: true,
      essentialAction: 'stop etcd',
      tasks: [
        {
          id: 'stop',
          ...shown('Stop one member', 'ssh etcd-2 systemctl stop etcd'),
          hint: 'You can also select its host in the diagram.',
          check: memberStopped('etcd-2'),
        },
        {
          id: 'put',
          text: 'Try to set `course` to `one-down`.',
          hint: PUT_HINT,
          command: 'etcdctl put course one-down',
          prints: 'OK',
          marks: ['OK'],
          isKeyMoment: true,
          check: committed('one-down'),
        },
      ],
      done: 'two of three members can still commit a write.',
    },
    {
      id: 'two-down',
      title: 'Stop a second member and write',
      inside: 'etcd',
      starts: [stopped('etcd-2', 'etcd')],
      // Its own topic, so that it has to last while the second member is stopped.
      needs: [{ ...memberStopped('etcd-2'), topic: 'etcd-2' }],
      essentialAction: 'stop etcd',
      tasks: [
        {
          id: 'stop',
          text: 'Stop etcd on `etcd-3` as well.',
          hint: 'Use `systemctl stop`, over `ssh`.',
          command: 'ssh etcd-3 systemctl stop etcd',
          check: memberStopped('etcd-3'),
        },
        {
          id: 'put',
          text: 'Try to set `course` to `two-down`.',
          hint: `${PUT_HINT} Let it finish.`,
          command: 'etcdctl put course two-down',
          fails: TIMEOUT,
          marks: ['Error: context deadline exceeded'],
          isKeyMoment: true,
          check: timedOut('two-down'),
        },
      ],
      done: 'one member of three isn’t a quorum, so the write timed out.',
    },
    {
      id: 'stale-read',
      title: 'Read from the last member',
      starts: twoStopped,
      needs: [twoDown],
      breaks: ANY_MEMBER,
      essentialAction: '--consistency',
      tasks: [
        {
          id: 'read',
          text: 'Try to read `course`.',
          hint: 'Use `etcdctl get`, and let it finish.',
          command: READ,
          fails: TIMEOUT,
          marks: ['Error: context deadline exceeded'],
          check: failedRead,
          // A reader who knows the answer may go straight to the read that works.
          isOptional: true,
        },
        {
          id: 'local-read',
          ...shown('Now ask for local data only', `${READ} --consistency=s`),
          isSpoiler: true,
          hint: '`s` stands for serializable.',
          prints: 'one-down',
          marks: ['one-down'],
          isKeyMoment: true,
          check: localRead,
        },
      ],
      done: 'a serializable read works without a quorum, but it may be stale.',
    },
    {
      id: 'back',
      title: 'Restore quorum',
      inside: 'etcd',
      starts: twoStopped,
      needs: [twoDown],
      breaks: ANY_MEMBER,
      essentialAction: 'start etcd',
      tasks: [
        {
          id: 'start',
          text: 'Restore the quorum, with as few members as possible.',
          hint: 'Use `systemctl start` on one of the stopped members.',
          command: 'ssh etcd-2 systemctl start etcd',
          check: smallestQuorum,
        },
        {
          id: 'read',
          text: 'Read `course` with a default read. What’s its value?',
          answersPrediction: true,
          hint: 'Use `etcdctl get`, without `--consistency`.',
          command: READ,
          prints: '-down',
          marks: ['two-down'],
          check: inAnyOrder(defaultRead),
        },
        {
          id: 'put',
          text: 'Set it to `back`.',
          hint: PUT_HINT,
          command: 'etcdctl put course back',
          prints: 'OK',
          marks: ['OK'],
          isKeyMoment: true,
          check: inAnyOrder(committed('back')),
        },
      ],
      done: 'two of three members are a quorum, so writes commit again.',
    },
    {
      id: 'cut',
      edition: 2,
      title: 'Partition the network',
      inside: 'etcd',
      starts: [stopped('etcd-3', 'etcd')],
      // The reader may have started both members in the previous step.
      needs: [],
      breaks: ANY_MEMBER,
      essentialAction: 'ssh etcd-1 etcdctl put',
      tasks: [
        {
          id: 'start',
          text: 'Start the third member.',
          hint: 'Use `systemctl start`.',
          command: 'ssh etcd-3 systemctl start etcd',
          check: downAtMost(0),
        },
        {
          id: 'partition',
          text: 'Partition the links from `etcd-1` to the other members.',
          hint:
            'In the diagram, select a line between two members, then choose “Partition”. Do the same ' +
            'for the other.',
          solution: setLinks('cut'),
          check: partition('etcd-1', ['etcd-2', 'etcd-3']),
        },
        {
          id: 'put',
          text: 'Write a different value of `course` on each side.',
          hint: '`ssh etcd-1 etcdctl …` asks only the member on that host. Then try `etcd-2`.',
          command: 'ssh etcd-1 etcdctl put course alone; ssh etcd-2 etcdctl put course together',
          prints: TIMEOUT,
          marks: ['Error: context deadline exceeded', 'OK'],
          isKeyMoment: true,
          check: bothSides,
        },
        {
          id: 'local-read',
          text: 'Get the isolated member to tell you its value.',
          isSpoiler: true,
          hint: 'Only one kind of read works without a quorum.',
          command: `ssh etcd-1 ${READ} --consistency=s`,
          prints: 'back',
          marks: ['back'],
          check: isolatedRead,
        },
      ],
      done: 'only the majority side of the partition accepts writes.',
    },
    {
      id: 'your-turn',
      edition: 3,
      title: 'Rig an election',
      isUnguided: true,
      breaks: ANY_MEMBER,
      essentialAction: 'etcdctl put',
      tasks: [
        {
          id: 'rig',
          text: 'Make `etcd-3` the leader, in an election that no other member could have won.',
          hint: 'Which candidates does a member refuse to vote for?',
          moreHints: [
            'Let one member miss a write. Then leave only that member and `etcd-3` to vote.',
            'Restore both links. Stop etcd on `etcd-1` and write a key. Stop it on `etcd-2`, ' +
              'then start it on `etcd-1`.',
          ],
          solution: [
            ...setLinks('mend'),
            'ssh etcd-1 systemctl stop etcd; sleep 3',
            'etcdctl put course rigged',
            'ssh etcd-2 systemctl stop etcd; sleep 3',
            'ssh etcd-1 systemctl start etcd',
            'sleep 3; ssh etcd-3 etcdctl endpoint status',
          ],
          check: goal(checkRigged),
        },
      ],
      done: 'only `etcd-3` had the latest write, so only it could win.',
    },
  ],
});

export const { words } = lab;
