/* The guided steps' checks. A member is down if its unit is stopped, or if its host is off. */
import { countMembersDown, membersDown } from '../kit/checks/checks.ts';
import { failed, matches } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  component,
  condition,
  miss,
  otherTarget,
  output,
  power,
  provided,
  ran,
  shownBy,
  waiting,
} from '../kit/tasks/index.ts';
import type { RunCheck, StateCheck } from '../kit/tasks/index.ts';

export const PUT = /etcdctl put /;
export const STATUS = /etcdctl endpoint status\b/;
const GET = /etcdctl get /;
const NO_QUORUM = /deadline exceeded|no leader|timed out/;
const TRY_AGAIN = 'That failed. If the members were electing a leader, try again.';
const COURSE = [
  /^etcdctl get (course( |$)|.*--(prefix|from-key))/,
  'Read the key `course`.',
] as const;

export function isWriteWithoutQuorum(program: ProgramRun): boolean {
  return failed(program, PUT) && countMembersDown(program.scene) === 2;
}

const showsLeader = output({
  by: STATUS,
  what: 'which member is the leader',
  shows: /\b(true|false)\b|eader" ?:/,
});

/** One command may ask every member, or each member may get its own. */
export const statuses: RunCheck = provided((program, view) => {
  const earlier = view.programs.filter(
    (one) => one.atUs <= program.atUs && showsLeader.judgeRun(one, view) === 'done',
  );
  const asked = new Set([program, ...earlier].flatMap(findAsked));
  return asked.size < 3 - countMembersDown(program.scene)
    ? 'That didn’t ask every member. Add `--cluster`, or ask the others too.'
    : undefined;
}, showsLeader);

export function memberStopped(host: string): StateCheck {
  const [unit, off] = [component('etcd', 'stopped', host), power('off', host)];
  const isOff = (view: LabView): boolean => off.holds!(view) === 'done';
  return {
    ...unit,
    breaks: new RegExp(`^${host}`),
    judge: (view, since) =>
      isOff(view) ? 'done' : (unit.judge(view, since) ?? off.judge(view, since)),
    holds: (view) => (isOff(view) ? 'done' : (unit.holds!(view) ?? off.holds!(view))),
  };
}

export const twoDown: StateCheck = condition(
  'two of the three members stopped',
  ({ scene }) => countMembersDown(scene) === 2,
  'members',
);

export function downAtMost(count: number): StateCheck {
  const what = `${3 - count} members running`;
  return condition(what, ({ scene }) => countMembersDown(scene) <= count, 'members');
}

/** A third member may start once this is done, so only `judge` counts the members exactly. */
export const smallestQuorum: StateCheck = {
  ...downAtMost(1),
  judge(view) {
    const down = countMembersDown(view.scene);
    if (down > 1) return undefined;
    if (down === 0) {
      return otherTarget(
        'All three members are running, but two are already a quorum. Stop one of them again.',
      );
    }
    return mayStartAnother(view) ? waiting() : 'done';
  },
};

/** Whether a line that ran `systemctl` is still going, and hasn't moved on to `etcdctl`. */
function mayStartAnother({ commands, latestLine, programs, running }: LabView): boolean {
  if (latestLine === undefined || (commands.at(-1)?.atUs ?? 0) > latestLine.atUs) return false;
  const own = [...programs, ...(running?.() ?? [])].filter(
    ({ startedUs }) => startedUs >= latestLine.atUs,
  );
  const last = own.findLast(({ command }) => /^(systemctl|etcdctl (get|put)) /.test(command));
  return last?.command.startsWith('systemctl') === true;
}

/** Without a value in the command, etcdctl reads it from stdin. */
function setsCourse(value: string): readonly [RegExp, string] {
  const pattern = new RegExp(`^etcdctl put course( (-- )?${value})?( --\\w|$)`);
  return [pattern, `Use the key \`course\` and the value \`${value}\`.`];
}

export function committed(value: string): RunCheck {
  return askingLiveMember(ran({ by: PUT, about: setsCourse(value), otherwise: TRY_AGAIN }));
}

export function timedOut(value: string): RunCheck {
  return askingLiveMember(ran({ by: PUT, about: setsCourse(value), fails: NO_QUORUM }));
}

/** For two tasks in a row that each prove the same recovery. */
export const inAnyOrder = (check: RunCheck): RunCheck => ({ ...check, isReadOnly: true });

export const failedRead: RunCheck = askingLiveMember(
  ran({ by: GET, about: COURSE, fails: NO_QUORUM }),
);

export const localRead: RunCheck = read('That failed. A local read needs `--consistency=s`.');

export const defaultRead: RunCheck = provided(
  ({ command }) =>
    command.includes('--consistency=s')
      ? 'That was a serializable read. Leave out `--consistency`.'
      : undefined,
  read(TRY_AGAIN),
);

export const isolatedRead: RunCheck = provided(
  (program) =>
    findAsked(program).join() === 'etcd-1'
      ? undefined
      : 'The isolated member is `etcd-1`. Ask only that one, with `ssh`.',
  read('That failed. Only one kind of read works without a quorum.'),
);

export const bothSides: StateCheck = {
  judge(_, { programs }) {
    const writes = programs.filter((one) => matches(one, PUT));
    const own = writes.filter((one) => matches(one, /etcdctl put course\b(?!\S)/));
    const alone = own.findLast(
      (one) => NO_QUORUM.test(one.output) && one.code !== 0 && findAsked(one).includes('etcd-1'),
    );
    const together = own.findLast(({ code }) => code === 0);
    if (alone && together) {
      const [first, second] = [alone, together].map(({ command }) => command.split(' --')[0]);
      return first === second ? miss('Both had the same value. Write a different one.') : 'done';
    }
    const last = writes.at(-1);
    if (last === undefined) return undefined;
    if (last !== own.at(-1)) return miss('Use the key `course`.');
    if (last !== alone && last !== together) return miss(TRY_AGAIN);
    return miss('That was one side. Use `ssh` to write on the other.');
  },
};

/** The output may be empty, because a reader who skipped ahead has never written the key. */
function read(otherwise: string): RunCheck {
  const findHidden = (program: ProgramRun): string | undefined => {
    const { command, output: printed } = program;
    const isHidden =
      /--(keys|count)-only/.test(command) ||
      (printed !== '' && /^(course)?$/.test(shownBy(program).trim())) ||
      (!/^etcdctl get course( |$)/.test(command) && !printed.includes('course'));
    return isHidden ? 'That doesn’t show the value of `course`.' : undefined;
  };
  return askingLiveMember(provided(findHidden, ran({ by: GET, about: COURSE, otherwise })));
}

/** A request to a stopped member times out too, but that says nothing about the quorum. */
function askingLiveMember(check: RunCheck): RunCheck {
  return {
    ...check,
    judgeRun(program, view) {
      const verdict = check.judgeRun(program, view);
      const [asked, ...others] = findAsked(program);
      const isDown = membersDown(program.scene).some(({ name }) => name === asked);
      return verdict && program.code !== 0 && isDown && others.length === 0
        ? miss(`That asked only \`${asked}\`, where etcd is down. Ask a member that’s running.`)
        : verdict;
    },
  };
}

/** The hosts whose member etcdctl tried to connect to. */
function findAsked({ addresses, machine, scene }: ProgramRun): string[] {
  const local = addresses.includes('127.0.0.1') ? machine : undefined;
  return scene.machines
    .filter(
      ({ address, name, role }) =>
        role === 'etcd' && (name === local || addresses.includes(address)),
    )
    .map(({ name }) => name);
}
