import { checklistStep } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { ChecklistTask, LessonText } from '../kit/definition/steps.ts';

const READ = 'etcdctl get course';
const TIMEOUT = 'context deadline exceeded';
const PUT_HINT = 'Use `etcdctl put`, with a key and a value.';

const setLinks = (kind: 'cut' | 'mend'): Required<ChecklistTask>['solution'] =>
  ['etcd-2', 'etcd-3'].map((to) => ({ kind, from: 'etcd-1', to }));

export const words: LessonText = {
  id: 'quorum',
  title: 'Lose and restore quorum',
  summary:
    'Stop one etcd member, then two, then partition the network, and see what happens to ' +
    'reads and writes.',
  minutes: 30,
  profile: 'etcd',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'leader',
      title: 'Find the leader',
      tasks: [
        {
          ...shown('Get each member’s status', 'etcdctl endpoint status --cluster -w table'),
          hint: '`--cluster` asks every member. Scroll right to `IS LEADER`.',
          prints: 'IS LEADER',
        },
      ],
      done: 'one member is the leader. The term goes up with each election.',
    }),
    checklistStep({
      id: 'write',
      title: 'Write a value',
      inside: 'etcd',
      tasks: [
        {
          ...shown('Store `started` under the key `course`', 'etcdctl put course started'),
          hint: '`put` takes a key and a value.',
          prints: 'OK',
        },
      ],
      done: 'the leader replicated the write and committed it.',
    }),
    checklistStep({
      id: 'one-down',
      title: 'Stop one member and write',
      inside: 'etcd',
      tasks: [
        {
          ...shown('Stop one member', 'ssh etcd-2 systemctl stop etcd'),
          hint: 'You can also select its host in the diagram.',
        },
        {
          text: 'Try to set `course` to `one-down`.',
          hint: PUT_HINT,
          command: 'etcdctl put course one-down',
          prints: 'OK',
        },
      ],
      done: 'two of three members can still commit a write.',
    }),
    checklistStep({
      id: 'two-down',
      title: 'Stop a second member and write',
      inside: 'etcd',
      tasks: [
        {
          text: 'Stop etcd on `etcd-3` as well.',
          hint: 'Use `systemctl stop`, over `ssh`.',
          command: 'ssh etcd-3 systemctl stop etcd',
        },
        {
          text: 'Try to set `course` to `two-down`.',
          hint: `${PUT_HINT} Let it finish.`,
          command: 'etcdctl put course two-down',
          fails: TIMEOUT,
        },
      ],
      done: 'one member of three isn’t a quorum, so the write timed out.',
    }),
    checklistStep({
      id: 'stale-read',
      title: 'Read from the last member',
      tasks: [
        {
          text: 'Try to read `course`.',
          hint: 'Use `etcdctl get`, and let it finish.',
          command: READ,
          fails: TIMEOUT,
        },
        {
          ...shown('Now ask for local data only', `${READ} --consistency=s`),
          isSpoiler: true,
          hint: '`s` stands for serializable.',
          prints: 'one-down',
        },
      ],
      done: 'a serializable read works without a quorum, but it may be stale.',
    }),
    checklistStep({
      id: 'back',
      title: 'Restore quorum',
      inside: 'etcd',
      tasks: [
        {
          text: 'Restore the quorum, with as few members as possible.',
          hint: 'Use `systemctl start` on one of the stopped members.',
          command: 'ssh etcd-2 systemctl start etcd',
        },
        {
          text: 'Read `course` with a default read. What’s its value?',
          hint: 'Use `etcdctl get`, without `--consistency`.',
          command: READ,
          prints: '-down',
        },
        {
          text: 'Set it to `back`.',
          hint: PUT_HINT,
          command: 'etcdctl put course back',
          prints: 'OK',
        },
      ],
      done: 'two of three members are a quorum, so writes commit again.',
    }),
    checklistStep({
      id: 'cut',
      edition: 2,
      title: 'Partition the network',
      inside: 'etcd',
      tasks: [
        {
          text: 'Start the third member.',
          hint: 'Use `systemctl start`.',
          command: 'ssh etcd-3 systemctl start etcd',
        },
        {
          text: 'In the diagram, partition the links from `etcd-1` to the other members.',
          hint:
            'Select a line between two members, then choose “Partition”. Do the same ' +
            'for the other.',
          solution: setLinks('cut'),
        },
        {
          text: 'Write a different value of `course` on each side.',
          hint: '`ssh etcd-1 etcdctl …` asks only the member on that host. Then try `etcd-2`.',
          command: 'ssh etcd-1 etcdctl put course alone; ssh etcd-2 etcdctl put course together',
          prints: TIMEOUT,
        },
        {
          text: 'Get the isolated member to tell you its value.',
          isSpoiler: true,
          hint: 'Only one kind of read works without a quorum.',
          command: `ssh etcd-1 ${READ} --consistency=s`,
          prints: 'back',
        },
      ],
      done: 'only the majority side of the partition accepts writes.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 3,
      title: 'Rig an election',
      isUnguided: true,
      tasks: [
        {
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
        },
      ],
      done: 'only `etcd-3` had the latest write, so only it could win.',
    }),
  ],
};
