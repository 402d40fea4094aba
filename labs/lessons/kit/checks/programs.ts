/*
 * Queries on the programs that the reader ran, shared by the lessons' checks.
 *
 * A pattern is matched from the start of a program's `command`, so `/kubectl get/` matches neither
 * `echo kubectl get` nor `ssh cp-1 kubectl get`. The kubectl that ssh starts has its own entry.
 */
import type { MachineSnapshot } from '../../../observers/scene-shape.ts';
import type { LabView, ProgramRun, StartedProgram } from '../definition/lesson.ts';

const ONLY_PRETENDS = /^(?:(?! -- ).)* --(help|dry-run)\b(?!=(none|false))/;
const ENDLESS = /--(watch|watch-only|follow)=true/;
/** Exit codes above this one mean that a signal ended the program. */
const SIGNALED = 128;
/** The exit code of a program whose reader, such as `head`, had seen enough. */
const BROKEN_PIPE = 141;

/** Ignores the exit code. `--help` and `--dry-run` match only a pattern that names them. */
export function matches({ command }: StartedProgram, pattern: RegExp): boolean {
  if (command.search(pattern) !== 0) return false;
  const flag = ONLY_PRETENDS.exec(command)?.[1];
  return flag === undefined || pattern.source.includes(flag);
}

/** A watch only ends when it's stopped, so that counts as success too. */
function isSuccess({ code, command }: ProgramRun): boolean {
  return code === 0 || code === BROKEN_PIPE || (code > SIGNALED && ENDLESS.test(command));
}

export function ran(program: ProgramRun, pattern: RegExp): boolean {
  return isSuccess(program) && matches(program, pattern);
}

export function failed(program: ProgramRun, pattern: RegExp): boolean {
  return !isSuccess(program) && matches(program, pattern);
}

/** The successful runs that match, oldest first. */
export function findRuns(
  { programs = [] }: Partial<Pick<LabView, 'programs'>>,
  pattern: RegExp,
): ProgramRun[] {
  return programs.filter((program) => ran(program, pattern));
}

export function wasRun({ programs }: Pick<LabView, 'programs'>, pattern: RegExp): boolean {
  return programs.some((program) => ran(program, pattern));
}

/** The matching programs that were started, even if they're still running, oldest first. */
export function findStarts({ programs, running }: LabView, pattern: RegExp): StartedProgram[] {
  return [...programs, ...(running?.() ?? [])]
    .filter((program) => matches(program, pattern))
    .sort((a, b) => a.startedUs - b.startedUs);
}

/**
 * Whether the program sent a request whose `METHOD /path` matches, and got `status`, or else any
 * successful response. Dry runs don't count.
 */
export function requested({ requests }: ProgramRun, pattern: RegExp, status?: number): boolean {
  return requests.some(
    ({ method, path, status: got = Infinity }) =>
      (status === undefined ? got < 400 : got === status) &&
      pattern.test(`${method} ${path}`) &&
      !path.includes('dryRun='),
  );
}

/** A pattern for kubectl verbs on a resource, such as `kubectlOn('get', 'no|nodes?')`. */
export function kubectlOn(verbs: string, resources: string): RegExp {
  const earlier = String.raw`([^-\s]\S* )*([^-\s]\S*,|--raw=\S*/)?`;
  return new RegExp(String.raw`kubectl (${verbs}) ${earlier}(${resources})(?![\w-])`, 'i');
}

export const GET = /kubectl get /;
export const GET_NODES = kubectlOn('get', 'no|nodes?');
export const GET_PODS = kubectlOn('get', 'po|pods?|all');
export const CREATE = /kubectl create /;
export const CREATE_DEPLOYMENT = /kubectl (apply |create (deployment |.*--filename))/;
export const HTTP_CLIENT = /(curl|wget) /;

/**
 * The workers that `curl` or `wget` connected to, whether or not it succeeded. On a worker, that
 * includes a connection to `localhost`.
 */
export function visitedWorkers(program: ProgramRun): MachineSnapshot[] {
  const { addresses, isInPod, machine, scene } = program;
  if (!matches(program, HTTP_CLIENT)) return [];
  const local = !isInPod && addresses.includes('127.0.0.1') ? machine : undefined;
  return scene.machines.filter(
    ({ role, name, address }) =>
      role === 'worker' && (name === local || addresses.includes(address)),
  );
}
