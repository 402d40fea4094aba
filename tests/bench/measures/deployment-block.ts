import { LabServer } from '../../../labs/host/server/lab-server.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { HostClock } from '../../../labs/host/server/pacer.ts';
import { countRunning, lesson, createCommand } from './deployment.ts';
import { cpuMs, timeOf } from './reference.ts';

/** All pods must start within this many turns of the pacer, which drives the simulated clock. */
const TURNS_MAX = 100_000;

/**
 * The longest time, in milliseconds, that a lab's worker is unresponsive while a Deployment starts:
 * one pacer turn, including building the scene for the page. The worker's clock is this thread's
 * CPU time, and skips all waits.
 */
export async function deploymentBlock(replicas: number): Promise<number> {
  let pausedMs = 0;
  let next: (() => void) | undefined;
  const clock: HostClock = {
    now: () => cpuMs() + pausedMs,
    later: (run, ms) => {
      next = () => {
        pausedMs += ms;
        run();
      };
    },
  };
  const seen = { running: 0 };
  const isReady = new Promise<void>((resolve, reject) => {
    const server = new LabServer(
      clock,
      (reply) => {
        if (reply.type === 'scene') seen.running = countRunning(reply.scene);
        else if (reply.type === 'crash') reject(new Error(reply.message));
        else if (reply.type === 'boot' && reply.state === 'ready') {
          const text = `${createCommand(replicas)}\n`;
          queueMicrotask(() => {
            server.receive({ type: 'type', terminal: 'workstation', text });
            resolve();
          });
        }
      },
      { ...parts, labs: [lesson] },
    );
    server.receive({ type: 'open', lesson: lesson.words.id });
  });
  await isReady;
  let [longestMs, allMs] = [0, 0];
  const scaledMs = timeOf(() => {
    for (let turn = 0; turn < TURNS_MAX && seen.running < replicas; turn++) {
      const startMs = cpuMs();
      next?.();
      const tookMs = cpuMs() - startMs;
      longestMs = Math.max(longestMs, tookMs);
      allMs += tookMs;
    }
  });
  if (seen.running !== replicas) throw new Error(`${seen.running} of ${replicas} pods are running`);
  return Math.round(((longestMs * scaledMs) / allMs) * 10) / 10;
}
