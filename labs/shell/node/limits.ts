/* A program's resource limits and their error messages. /limits/ lists them. */
import { LimitError, MIB } from '../../cluster/kernel/index.ts';
import { MEMORY_MAX, type SandboxLimit } from './sandbox.ts';

/** Fuel is the sandbox's measure of execution. The engine uses about this much per microsecond. */
export const FUEL_PER_WORK = 100;

/**
 * The CPU limit for one turn of the event loop: a callback and all its promise jobs. A turn can't
 * be paused, so it must be short.
 */
export const TURN_WORK_MAX = 500_000;
export const TURN_WRITES_MAX = 10_000;
export const TURN_OUTPUT_MAX = 4 * MIB;

export const TIMERS_MAX = 10_000;
export const REQUESTS_MAX = 500;

/** The maximum number of consecutive event loop turns without a pause between them. */
export const BUSY_TURNS_MAX = 5_000;

export function describeLimit(limit: SandboxLimit): string {
  const [problem, max, unit, advice] = limits[limit];
  return `node: ${new LimitError(problem, max, unit).message}\n${advice}\n`;
}

const limits: Record<SandboxLimit, [problem: string, max: number, unit: string, advice: string]> = {
  fuel: [
    'the program ran for too long without waiting',
    TURN_WORK_MAX,
    'work units',
    'Look for an endless loop. The clock only advances while you await a timer or a request.',
  ],
  memory: [
    'out of memory',
    MEMORY_MAX / MIB,
    'MiB',
    'Look for an array, a string or a chain of promises that keeps growing.',
  ],
  stack: ['nested too deeply', 700, 'calls', 'Look for deeply nested code or data.'],
  output: [
    'too much output without waiting',
    TURN_WRITES_MAX,
    `writes or ${TURN_OUTPUT_MAX / MIB} MiB`,
    'Look for an endless loop that prints.',
  ],
  timers: ['too many timers', TIMERS_MAX, 'at once', 'Look for a loop that sets timers.'],
  requests: [
    'too many open requests',
    REQUESTS_MAX,
    'at once',
    'Look for a loop that sends requests without await.',
  ],
  spinning: [
    'the program never pauses',
    BUSY_TURNS_MAX,
    'timers in a row',
    'Look for a timer that repeats with no delay, and give it one of at least 10 ms.',
  ],
};
