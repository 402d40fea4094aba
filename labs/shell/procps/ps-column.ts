import { EPOCH_SECONDS, SECOND, type Process } from '../../cluster/kernel/index.ts';
import { pidOf, processName, terminalOf } from '../../cluster/machine/index.ts';
import { formatDate } from './date.ts';

export interface Column {
  readonly header: string;
  /** In characters. The last column isn't padded. */
  readonly width: number;
  readonly isRight: boolean;
  readonly value: (process: Process, reader: Process) => string;
}

const left = (header: string, width: number, value: Column['value']): Column => ({
  header,
  width,
  isRight: false,
  value,
});

const right = (header: string, width: number, value: Column['value']): Column => ({
  header,
  width,
  isRight: true,
  value,
});

const commandLine = (process: Process): string => {
  const line = process.argv.join(' ');
  return line === '' ? `[${processName(process)}]` : line;
};

/** Inside a container, a parent outside its PID namespace shows as 0. */
function parentOf({ host, parentPid }: Process, reader: Process): string {
  if (reader.isolation === undefined) return String(parentPid);
  const parent = host.processes.get(parentPid);
  return String(parent ? pidOf(parent, reader) : 0);
}

const tty = (process: Process): string => terminalOf(process)?.name ?? '?';

/** `08:00` for today, or `Nov02` for an earlier day. */
function startTime(process: Process, reader: Process): string {
  const dayOf = (atUs: number): number => Math.floor((EPOCH_SECONDS + atUs / SECOND) / 86_400);
  const startedUs = process.kernel.calendar.wallAt(process.startedAtUs);
  const isToday = dayOf(startedUs) === dayOf(reader.wallUs);
  return formatDate(isToday ? '%H:%M' : '%b%d', startedUs);
}

/** The STAT column: the state, then `s` for a session leader and `+` for the foreground group. */
function state(process: Process, reader: Process): string {
  let letter = 'S';
  if (process === reader) letter = 'R';
  else if (process.state === 'stopped') letter = 'T';
  else if (process.busy && process.busy.untilUs > reader.nowUs) letter = process.busy.state;
  const terminal = terminalOf(process);
  const isLeader = process.parentPid <= 1 || terminal?.sessionGroup === process.pid;
  const isInFront = terminal?.foregroundGroup === process.group;
  return letter + (isLeader ? 's' : '') + (isInFront ? '+' : '');
}

function elapsed(process: Process, reader: Process): string {
  const startedUs = process.kernel.calendar.wallAt(process.startedAtUs);
  const seconds = Math.floor((reader.wallUs - startedUs) / SECOND);
  const pad = (value: number): string => String(value).padStart(2, '0');
  const clock = `${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
  const hours = Math.floor(seconds / 3_600) % 24;
  const days = Math.floor(seconds / 86_400);
  if (days > 0) return `${days}-${pad(hours)}:${clock}`;
  return hours > 0 ? `${pad(hours)}:${clock}` : clock;
}

/** The columns, by their `-o` name. */
export const columns: Readonly<Record<string, Column>> = {
  pid: right('PID', 7, (process, reader) => String(pidOf(process, reader))),
  ppid: right('PPID', 7, parentOf),
  pgid: right('PGID', 7, ({ group }) => String(group)),
  user: left('USER', 8, () => 'root'),
  uid: left('UID', 8, () => 'root'),
  tty: left('TTY', 8, tty),
  time: right('TIME', 8, () => '00:00:00'),
  comm: left('COMMAND', 15, processName),
  args: left('COMMAND', 27, commandLine),
  cmd: left('CMD', 27, commandLine),
  name: left('CMD', 15, processName),
  stat: left('STAT', 4, state),
  state: left('S', 1, (process, reader) => state(process, reader).slice(0, 1)),
  c: right('C', 2, () => '0'),
  stime: left('STIME', 5, startTime),
  start: left('START', 5, startTime),
  cputime: right('TIME', 6, () => '0:00'),
  etime: right('ELAPSED', 11, elapsed),
  pcpu: right('%CPU', 4, () => '0.0'),
  pmem: right('%MEM', 4, () => '0.0'),
  vsz: right('VSZ', 6, () => '0'),
  rss: right('RSS', 5, () => '0'),
};

export const columnAliases: Readonly<Record<string, string>> = {
  command: 'args',
  ucmd: 'comm',
  tt: 'tty',
  tname: 'tty',
  s: 'state',
  pgrp: 'pgid',
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  euser: 'user',
  start_time: 'stime',
};

/** The real program's other columns. Source: `ps L` in procps 4.0.2 */
export const absentColumns = `ag_id ag_nice atime blocked bsdstart bsdtime caught cgname cgroup
  cgroupns class cls context cp cpuid cputimes cuc cuu drs dsiz egid egroup eip esp etimes euid exe
  f fgid fgroup flag flags fname fsgid fsgroup fsuid fsuser fuid fuser gid group ignored intpri
  ipcns label lastcpu lim longtname lsession lstart luid lwp lxc m_drs m_size m_trs machine maj_flt
  majflt min_flt minflt mntns netns ni nice nlwp numa oom oomadj opri ouid pagein pending pidns
  policy pri pri_api pri_bar pri_baz pri_foo priority psr pss rbytes rchars rgid rgroup rops rssize
  rsz rtprio ruid ruser sched seat sess session sgi_p sgi_rss sgid sgroup sid sig sig_block
  sig_catch sig_ignore sig_pend sigcatch sigignore sigmask size slice spid stackp start_stack suid
  supgid supgrp suser svgid svgroup svuid svuser sz tgid thcount tid timens times tpgid trs trss
  tsig tsiz tty4 tty8 ucomm uid_hack uname unit userns uss util utsns uunit vsize wbytes wcbytes
  wchan wchars wname wops zone`.split(/\s+/);
