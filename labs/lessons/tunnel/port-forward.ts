/* The checks for forwarding a port to a Service, and finding that it's tied to one pod. */
import { failed, findStarts, matches, requested } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  advising,
  condition,
  miss,
  otherTarget,
  output,
  provided,
  request,
  shownBy,
  type RunCheck,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';
import { KUBELET_PORT } from './your-turn.ts';

const FORWARD = /kubectl port-forward /;
const TO_SHOP = /kubectl port-forward (\S+\/)?shop\b/;
const AS_ASKED = /kubectl port-forward (svc|services?)\/shop 8080:80\b/;

const isRunning = ({ running }: LabView, pattern: RegExp): boolean =>
  running?.().some((one) => matches(one, pattern)) ?? false;

export const isForwarding = (view: LabView): boolean => isRunning(view, TO_SHOP);

export const running = condition('a local port forwarded to `shop`', isForwarding);

function judgeForward(view: LabView): Verdict {
  if (isRunning(view, AS_ASKED)) return 'done';
  return isRunning(view, FORWARD)
    ? otherTarget('End that one, with `kill %%` or Ctrl+C, and forward `service/shop 8080:80`.')
    : undefined;
}

export const started: StateCheck = {
  what: 'port 8080 forwarded to the Service `shop`',
  holds: judgeForward,
  judge: (view, { programs }) =>
    judgeForward(view) ??
    (programs.some((one) => failed(one, FORWARD))
      ? miss('The forward has ended. Read its error, and keep it running with `&`.')
      : undefined),
};

const forwardedPort = {
  what: 'the port that you forwarded',
  countIn({ destinations = [] }: ProgramRun, view: LabView): number {
    const ports = findStarts(view, TO_SHOP).map(({ command }) =>
      Number(/ (\d+)(:|\s|$)/.exec(command)?.[1]),
    );
    return destinations.filter(
      ({ address, port }) => address === '127.0.0.1' && ports.includes(port),
    ).length;
  },
};

function findClosedPort({ scene }: LabView): string | undefined {
  const closed = scene.machines.find(({ closedPorts }) => closedPorts?.includes(KUBELET_PORT));
  return closed && `Port ${KUBELET_PORT} of \`${closed.name}\` is still blocked. Open it first.`;
}

/** The requests write to a log that the next task reads, so it has to come after them. */
export function answers(count: number): RunCheck {
  const check = request({ from: 'workstation', to: forwardedPort, count });
  return advising(findClosedPort, { ...check, isReadOnly: false });
}

export const podsLogged = provided(
  (program) => {
    if (!requested(program, /\/pods\/shop-[\w-]+\/log/)) return 'Read the logs of the `shop` pods.';
    return /shop-/.test(program.command + shownBy(program))
      ? undefined
      : 'That doesn’t show which pod logged each line. Add `--prefix`.';
  },
  output({
    by: /kubectl logs /,
    what: 'your requests',
    shows: /GET \/|HEAD \/|^\s*\d+ \[pod\/shop-/m,
    tip: 'Read the logs of all the pods, with `-l app=shop`.',
  }),
);

export const isLost = provided(
  (_, view) =>
    isForwarding(view) ||
    view.programs.findLast((one) => matches(one, TO_SHOP))?.output.includes('lost connection')
      ? undefined
      : 'No port was being forwarded. Forward it again, then delete the pods once more.',
  request({
    from: 'workstation',
    to: forwardedPort,
    outcome: 'fails',
    otherwise: 'That pod is still there. Delete all the `shop` pods, and try again.',
  }),
);
