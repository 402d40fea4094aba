/* Follows a terminal's ssh session from host to host, and finds where it's stuck. It only reads. */
import { SECOND, type Host, type Process, type Terminal } from '../cluster/kernel/index.ts';
import type { SshSessionView, SshView } from '../shell/ssh/ssh.ts';
import type { Freeze, SshState } from './protocol/ssh.ts';
import { programOf } from './waits/commands.ts';

/** A lossy link resends packets all the time. A shorter wait is only lag. */
const RETRY_NOTICED_US = 3 * SECOND;
const NESTED_SESSIONS_MAX = 16;

/** Returns undefined unless the terminal's foreground job has logged in to a host. */
export function observeSsh(host: Host, terminal: Terminal): SshState | undefined {
  let session = findSession(foregroundOf(host, terminal));
  let state: SshState | undefined;
  for (let depth = 1; session !== undefined && depth <= NESTED_SESSIONS_MAX; depth++) {
    const { connection, takesEscapes } = session;
    const remote = connection.remote.netns.host;
    state = takesEscapes ? { host: remote.name } : { ...state };
    const job = remoteJobOf(session);
    const cause = findCause(session, job);
    if (cause !== undefined) {
      const isNoticeable = cause === 'stopped' || retryingUsOf(session) > 0;
      const escape = takesEscapes ? `${'~'.repeat(depth)}.` : undefined;
      const freeze = { host: remote.name, cause, isNoticeable, ...(escape && { escape }) };
      return { ...state, freeze };
    }
    // Without a remote terminal, Ctrl-C ends this session together with any inside it.
    session = findSession(job, takesEscapes);
  }
  return state;
}

/** Whether the process belongs to the terminal's foreground job, on its own host or over ssh. */
export function isInForeground(host: Host, terminal: Terminal, process: Process): boolean {
  let job = foregroundOf(host, terminal);
  for (let depth = 1; depth <= NESTED_SESSIONS_MAX && !job.includes(process); depth++) {
    const session = findSession(job);
    if (session === undefined) return false;
    job = remoteJobOf(session);
  }
  return job.includes(process);
}

function foregroundOf(host: Host, { foregroundGroup }: Terminal): Process[] {
  return [...host.processes.values()].filter(({ group }) => group === foregroundGroup);
}

function findSession(job: readonly Process[], getsKeys = true): SshSessionView | undefined {
  for (const process of job) {
    if (programOf(process.command) !== 'ssh') continue;
    const session = (process.readView() as SshView | undefined)?.session;
    if (session) return { ...session, takesEscapes: getsKeys && session.takesEscapes };
  }
  return undefined;
}

/** The processes that the session's input goes to. */
function remoteJobOf({ connection }: SshSessionView): Process[] {
  const sshd = connection.peer!.process;
  if (sshd.state === 'exited') return [];
  const processes = [...sshd.host.processes.values()];
  const shell = processes.find(({ parentPid }) => parentPid === sshd.pid);
  if (shell === undefined) return [];
  const group = shell.streams[0]?.terminal?.foregroundGroup ?? shell.group;
  return processes.filter((process) => process.group === group);
}

function findCause(session: SshSessionView, job: readonly Process[]): Freeze['cause'] | undefined {
  const { connection, remoteBootCount } = session;
  const peer = connection.peer!;
  const { netns } = connection.remote;
  if (connection.isOver) return undefined;
  if (!netns.isUp) return 'off';
  if (netns.host.bootCount !== remoteBootCount) return 'restarted';
  if (connection.isBlocked || peer.isBlocked) return 'network';
  const isJobStopped = job.length > 0 && job.every(({ state }) => state === 'stopped');
  if (peer.process.state === 'stopped' || isJobStopped) return 'stopped';
  return retryingUsOf(session) >= RETRY_NOTICED_US ? 'retrying' : undefined;
}

function retryingUsOf({ connection }: SshSessionView): number {
  return Math.max(connection.retryingUs, connection.peer!.retryingUs);
}
