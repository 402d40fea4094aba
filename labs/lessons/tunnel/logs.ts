/* The steps that read a log, and take away each part of the path to it. */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  holds,
  run,
  see,
  startApiServer,
  stop,
  whileDown,
} from '../kit/checklists/tasks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, GET_NODES, ran, visitedWorkers } from '../kit/checks/programs.ts';
import { KUBELET_PORT } from './your-turn.ts';

const LOGS = /kubectl logs /;
/** The commands that need the API server's connection to a kubelet. */
const LOOK_INSIDE = /kubectl (logs|exec|port-forward) /;
const CLOSE = /iptables (.* )?(-A|-I|--append|--insert) .*\bDROP\b/;
const OPEN = /iptables (.* )?(-D|-F|--delete|--flush)\b/;
const READ_ON_NODE = /crictl .*\blogs\b|(cat|tail|head|less|grep) /;
/** The exit code after Ctrl-C. */
const INTERRUPTED = 130;
/** How long a node can miss heartbeats before it's marked `NotReady`. */
const GRACE_US = 50_000_000;

/** A port-forward that worked at first, and lost its connection later, wasn't refused. */
const isRefused = (program: ProgramRun): boolean =>
  failed(program, LOOK_INSIDE) &&
  program.code !== INTERRUPTED &&
  !program.output.includes('Forwarding from');

export const fetchLog: Checklist = {
  tasks: [
    { isProgram: (one) => one.code === 0 && visitedWorkers(one).length > 0 },
    see(LOGS, /GET \//, 'That log doesn’t have your request. Read the one of `web-1`.'),
    added(
      ranOnce(
        (one) =>
          one.machine !== 'workstation' &&
          ran(one, /(ls|find|cat|tail)\b/) &&
          /web-1|\.log\b/.test(one.command + one.output),
      ),
    ),
  ],
};

export const path: Checklist = {
  tasks: [
    ranOnce((one) => ran(one, LOGS) && /--v=[6-9]/.test(one.command)),
    ranOnce((one) => ran(one, /kubectl exec /)),
  ],
};

/** How long the reader's rule had been in place, or 0 if they had removed it again. */
function closedForUs({ programs }: LabView, { atUs }: Scene): number {
  const last = programs.findLast((one) => one.atUs <= atUs && (ran(one, CLOSE) || ran(one, OPEN)));
  return last && ran(last, CLOSE) ? atUs - last.atUs : 0;
}

export const closed: Checklist = {
  tasks: [
    run(CLOSE),
    see(
      LOOK_INSIDE,
      (one) => isRefused(one) && one.output.includes('timeout'),
      'Use `web-1`, and wait until `kubectl` gives up by itself.',
    ),
    added({
      check: checkNodesListed,
      isWaiting: (scene, view) => closedForUs(view, scene) < GRACE_US,
    }),
    added(
      holds(({ canConnect }) =>
        ['worker-1', 'worker-2'].every((node) => canConnect?.('cp-1', node, KUBELET_PORT)),
      ),
    ),
  ],
};

function checkNodesListed(view: LabView): string | undefined {
  const waits = view.programs
    .filter((one) => ran(one, GET_NODES))
    .map(({ scene }) => closedForUs(view, scene));
  if (waits.some((us) => us >= GRACE_US)) return undefined;
  if (closedForUs(view, view.scene) === 0) return 'The port is open again. Block it first.';
  return waits.some((us) => us > 0) ? 'That was too soon to tell. Look again in a moment.' : '';
}

export const without: Checklist = {
  breaks: /kube-apiserver/,
  tasks: [
    stop('kube-apiserver'),
    { isProgram: isRefused, findMissing: whileDown('kube-apiserver') },
    added({
      ...see(
        (one) => one.machine !== 'workstation' && ran(one, READ_ON_NODE),
        /GET \/|nginx|worker process/,
        'That isn’t nginx’s log. Look for the container of `web-1`.',
      ),
      findMissing: whileDown('kube-apiserver'),
    }),
    added(startApiServer),
  ],
};
