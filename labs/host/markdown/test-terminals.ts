/* The hosts' terminals, as the test uses them: enter a command, and get back to a prompt. */
import { MILLISECOND, SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import { actionTask } from '../player/play-task.ts';
import type { Session } from '../session.ts';
import type { Evidence, HostFacts } from './diagnose.ts';

const SLICE_US = 50 * MILLISECOND;
/** Ctrl-C, then the keys that quit nano and vi without saving, Ctrl-\, and ssh's escape. */
const ESCAPE_KEYS = ['\u0003', '\u0018', '\u001b:q!\r', '\u001c', '\r~.'];
const FULL_SCREEN = '\u001b[?1049h';

export function* enter(
  session: Session,
  terminal: string,
  text: string,
  timeoutUs: number,
): HostTask<Pick<Evidence, 'host' | 'outcome' | 'output'>> {
  const startUs = session.nowUs;
  session.takeOutput(terminal);
  const outcome = yield* actionTask(session, { machine: terminal, command: text }, { timeoutUs });
  let output = outputOf(session.takeOutput(terminal));
  if (outcome === 'timeout') {
    // An editor's screen is only noise in a report.
    output = output.split(FULL_SCREEN)[0]!;
    yield* regainPrompt(session, terminal);
  }
  const ended = session.commands.findLast(({ atUs, line }) => line === text && atUs >= startUs);
  return { host: ended?.machine ?? terminal, outcome, output };
}

export function advance(session: Session, durationUs = SLICE_US): HostTask {
  return session.cluster.kernel.runTask(session.nowUs + durationUs);
}

export function describeHosts({ cluster }: Session): HostFacts[] {
  return [...cluster.machines.values()].map((machine) => ({
    name: machine.name,
    has(kind, name) {
      if (kind === 'program') return machine.findProgram(name, '/root') !== undefined;
      if (kind === 'unit') return machine.systemd.store.read(name) !== undefined;
      const path = name.replace(/^(?:\.\/|(?!\/))/, '/root/').replace(/\/\*?$/, '');
      return machine.files.stat(path) !== undefined;
    },
  }));
}

/** Tries the gentlest way first, so that the shell keeps its variables and its ssh session. */
function* regainPrompt(session: Session, terminal: string): HostTask {
  for (const text of ESCAPE_KEYS) {
    yield* advance(session, SECOND);
    if (session.hasPrompt(terminal)) return;
    session.input({ type: 'type', terminal, text });
  }
  yield* advance(session, SECOND);
  if (session.hasPrompt(terminal)) return;
  const { cluster } = session;
  const { foregroundGroup } = cluster.consoles.get(terminal)!.tty;
  const all = [...cluster.machine(terminal).processes.values()];
  const stuck = all.filter(({ group }) => group === foregroundGroup);
  // Ctrl-C discards the keys above, which the shell would otherwise run.
  session.input({ type: 'type', terminal, text: ESCAPE_KEYS[0]! });
  cluster.kernel.after(0, () => stuck.forEach((process) => process.signal('SIGKILL')));
  yield* advance(session, SECOND);
}

/** The last command's output. bash turns bracketed paste off before it, and on again after it. */
function outputOf(screen: string): string {
  const [, ...afterEntry] = screen.split('\u001b[?2004l');
  return afterEntry.at(-1)?.split('\u001b[?2004h')[0]?.replaceAll('\r', '') ?? '';
}
