/*
 * The guided steps. They read the cluster's state at the end of each program, so any method counts:
 * `systemctl`, `kill` or the power button.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, setUp, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { countMembersDown } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, matches, ran } from '../kit/checks/programs.ts';

export const breaks = /^etcd-\d/;
export const PUT = /etcdctl put /;
const READ = /etcdctl get /;
const LOCAL_READ = /etcdctl get .*--consistency=s/;

const countDown = ({ scene }: Pick<LabView, 'scene'>): number => countMembersDown(scene);

export function isWriteWithoutQuorum(program: ProgramRun): boolean {
  return failed(program, PUT) && countDown(program) === 2;
}

export const leader: Checklist = {
  breaks,
  tasks: [ranOnce((one) => ran(one, /etcdctl endpoint status\b/))],
};

export const write: Checklist = { breaks, tasks: [ranOnce((one) => ran(one, PUT), explainWrite)] };

export const oneDown: Checklist = {
  breaks,
  tasks: [stopMembers(1), ranOnce((one) => ran(one, PUT) && countDown(one) === 1, explainWrite)],
};

export const twoDown: Checklist = {
  breaks,
  tasks: [stopMembers(2), ranOnce(isWriteWithoutQuorum)],
};

export const staleRead: Checklist = {
  breaks,
  tasks: [
    // A reader who knows the answer may go straight to the read that works.
    optional(ranOnce((one) => failed(one, READ) && countDown(one) === 2, needLastMember)),
    ranOnce((one) => ran(one, LOCAL_READ) && countDown(one) === 2, needLastMember),
  ],
};

export const back: Checklist = {
  breaks,
  tasks: [
    setUp((view) => {
      if (!view.programs.some((one) => countDown(one) >= 2)) return 'Stop two members first.';
      return countDown(view) < 2 ? undefined : '';
    }),
    afterRecovery((one) => ran(one, READ) && !matches(one, LOCAL_READ)),
    afterRecovery((one) => ran(one, PUT)),
  ],
};

export const cut: Checklist = {
  breaks,
  tasks: [
    optional(holds((view) => countDown(view) === 0)),
    optional(
      holds(
        ({ scene }) => isSplit(scene),
        ({ scene }) =>
          scene.links.some(({ state }) => state === 'cut')
            ? 'Cut both links to the same member.'
            : '',
      ),
    ),
    { check: checkBothSides },
    added(
      ranOnce(
        (one) => ran(one, LOCAL_READ) && findIsolated(one.scene) === one.machine,
        ({ scene }) => (isSplit(scene) ? '' : 'This needs the partition. Cut both links again.'),
      ),
    ),
  ],
};

function stopMembers(count: number): Task {
  return setUp((view) => {
    const down = countDown(view);
    if (down === count) return undefined;
    return down === count - 1 ? '' : `Members down: ${down}. This step needs ${count}.`;
  });
}

function explainWrite({ programs }: LabView): string | undefined {
  const last = programs.at(-1);
  const isTimeout = last && failed(last, PUT) && last.output.includes('deadline exceeded');
  return isTimeout ? 'That timed out. If the members were electing a leader, try again.' : '';
}

function needLastMember(view: LabView): string {
  return countDown(view) === 2 ? '' : 'This step needs exactly one member up.';
}

function afterRecovery(isMatch: (program: ProgramRun) => boolean): Task {
  return holds(({ programs }) => {
    const lost = programs.findIndex((one) => countDown(one) >= 2);
    return lost !== -1 && programs.slice(lost).some((one) => countDown(one) < 2 && isMatch(one));
  });
}

function checkBothSides({ programs }: LabView): string | undefined {
  const writes = programs.filter((one) => matches(one, PUT) && isSplit(one.scene));
  const outcomes = new Set(writes.map(({ code }) => code === 0)).size;
  if (outcomes === 2) return undefined;
  return outcomes === 0 ? '' : 'That was one side. Use `ssh` to write on the other.';
}

const isSplit = (scene: Scene): boolean => findIsolated(scene) !== undefined;

/** The member that is partitioned from all the others, if all are running. */
function findIsolated(scene: Scene): string | undefined {
  if (countMembersDown(scene) > 0) return undefined;
  const names = scene.machines.filter(({ role }) => role === 'etcd').map(({ name }) => name);
  const isCut = (a: string, b: string): boolean =>
    scene.links.some(({ from, to, state }) => state === 'cut' && from === a && to === b);
  return names.find((one) =>
    names.every((other) => other === one || isCut(one, other) || isCut(other, one)),
  );
}
