import {
  exitStatus,
  parseSignal,
  signalNumbers,
  wait,
  type Process,
  type Task,
} from '../../../cluster/kernel/index.ts';
import { pidOf, processEnvironmentOf } from '../../../cluster/machine/process-environment.ts';
import { forgetJob, logFailedJobs } from '../failure-log.ts';
import { jobState, type Job } from '../jobs.ts';
import { removeFinishedJob, waitForeground } from '../spawn.ts';
import type { Shell } from '../shell.ts';
import { rejectOption, type Builtin } from './builtin.ts';

export const jobs: Builtin = function* (shell, argv) {
  const option = argv.slice(1).find((word) => word.startsWith('-')) ?? '';
  if (/[^-lp]/.test(option)) {
    const usage = 'jobs [-lnprs] [jobspec ...] or jobs -x command [args]';
    return yield* rejectOption(shell, 'jobs', option.slice(0, 2), usage);
  }
  for (const job of shell.jobs.all()) {
    const state = jobState(job);
    job.reportedState = state;
    const pid = String(pidOf(job.processes[0]!));
    const line = shell.jobs.format(job, state);
    const long = line.replace(/^(\[\d+\].) /, (_, head: string) => `${head}${pid.padStart(6)} `);
    const text = option === '-p' ? `${pid}\n` : option === '-l' ? long : line;
    yield* shell.process.print(text);
    removeFinishedJob(shell, job, state);
  }
  return 0;
};

function* findJob(shell: Shell, name: string, spec: string): Task<Job | undefined> {
  const job = shell.jobs.find(spec);
  if (job === undefined) yield* shell.printError(`${name}: ${spec || 'current'}: no such job`);
  return job;
}

function signalJob(job: Job, signal: Parameters<Process['signal']>[0]): void {
  for (const process of job.processes) process.signal(signal);
}

export const fg: Builtin = function* (shell, argv) {
  if (shell.terminal === undefined) {
    yield* shell.printError('fg: no job control');
    return 1;
  }
  const job = yield* findJob(shell, 'fg', argv[1] ?? '');
  if (job === undefined) return 1;
  yield* shell.process.print(`${job.text}\n`);
  shell.terminal.foregroundGroup = job.processes[0]!.group;
  signalJob(job, 'SIGCONT');
  shell.jobs.makeCurrent(job);
  job.reportedState = 'Running';
  forgetJob(shell, (one) => one === job.processes[0]);
  const status = yield* waitForeground(shell, job.processes, job.text);
  removeFinishedJob(shell, job, jobState(job));
  return status;
};

export const bg: Builtin = function* (shell, argv) {
  if (shell.terminal === undefined) {
    yield* shell.printError('bg: no job control');
    return 1;
  }
  const job = yield* findJob(shell, 'bg', argv[1] ?? '');
  if (job === undefined) return 1;
  signalJob(job, 'SIGCONT');
  job.reportedState = 'Running';
  yield* shell.process.print(`[${job.number}]+ ${job.text} &\n`);
  return 0;
};

export const waitBuiltin: Builtin = function* (shell, argv) {
  const words = argv.slice(1);
  if (words.length === 0) {
    for (const job of shell.jobs.all()) yield* waitForJob(shell, job);
    logFailedJobs(shell);
    return 0;
  }
  let status = 0;
  for (const word of words) {
    const job = word.startsWith('%') ? shell.jobs.find(word) : shell.jobs.findPid(Number(word));
    const ended = shell.jobs.endedStatus(Number(word));
    forgetJob(shell, (one) => one === job?.processes[0] || pidOf(one) === Number(word));
    if (job) status = yield* waitForJob(shell, job);
    else if (ended !== undefined) status = ended;
    else {
      const isPid = /^\d+$/.test(word);
      const text = isPid ? `pid ${word} is not a child of this shell` : `${word}: no such job`;
      yield* shell.printError(`wait: ${text}`);
      status = 127;
    }
  }
  return status;
};

function* waitForJob(shell: Shell, job: Job): Task<number> {
  for (const process of job.processes) yield* wait(process.exited);
  const status = exitStatus(job.processes.at(-1)!.exit!);
  if (!shell.isInteractive) shell.jobs.remove(job);
  return status;
}

const killUsage =
  'kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n';

export const kill: Builtin = function* (shell, argv) {
  const words = argv.slice(1);
  let name = 'TERM';
  if (words[0] === '-l' || words[0] === '-L') {
    yield* shell.process.print(
      `${Object.keys(signalNumbers)
        .map((each) => each.slice(3))
        .join(' ')}\n`,
    );
    return 0;
  }
  if (words[0] === '-s' || words[0] === '-n') {
    name = words[1] ?? '';
    words.splice(0, 2);
  } else if (words[0]?.startsWith('-') && words[0] !== '--') name = words.shift()!.slice(1);
  if (words[0] === '--') words.shift();
  const signal = parseSignal(name);
  if (signal === undefined && name !== '0') {
    yield* shell.printError(`kill: ${name}: invalid signal specification`);
    return 1;
  }
  if (words.length === 0) {
    yield* shell.process.warn(killUsage);
    return 2;
  }
  let status = 0;
  for (const word of words) {
    const targets = yield* killTargets(shell, word);
    if (targets === undefined) status = 1;
    if (signal) forgetJob(shell, (one) => targets?.includes(one) ?? false);
    for (const process of targets ?? []) if (signal) process.signal(signal);
  }
  return status;
};

/**
 * Resolves an argument of `kill` to processes. On failure, prints an error and returns undefined.
 */
function* killTargets(shell: Shell, word: string): Task<readonly Process[] | undefined> {
  const { processes } = processEnvironmentOf(shell.process);
  if (word.startsWith('%')) return (yield* findJob(shell, 'kill', word))?.processes;
  if (!/^-?\d+$/.test(word)) {
    yield* shell.printError(`kill: ${word}: arguments must be process or job IDs`);
    return undefined;
  }
  const pid = Number(word);
  const targets =
    pid > 0
      ? [processes.get(pid)].filter((process) => process !== undefined)
      : [...processes.values()].filter(({ group }) => group === (processes.get(-pid)?.pid ?? -pid));
  if (targets.length > 0) return targets;
  yield* shell.printError(`kill: (${word}) - No such process`);
  return undefined;
}
