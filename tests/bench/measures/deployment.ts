import { openSession } from '../../../labs/host/open-session.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { stackedTopology } from '../../../labs/topology/spec.ts';
import type { Scene } from '../../../labs/observers/scene-shape.ts';
import { costOf, type Cost } from './cost.ts';
import { heapUsed } from './heap.ts';

const WORKERS = 10;
/** All pods must start within this many simulated seconds. */
const SECONDS_MAX = 120;

export const lesson: Lesson = { ...findLesson('wish')!, topology: stackedTopology(1, WORKERS) };

export const createCommand = (replicas: number): string =>
  `kubectl create deployment shop --image=nginx --replicas=${replicas}`;

/** Counts the running pods that a user created. */
export function countRunning({ machines }: Pick<Scene, 'machines'>): number {
  const userPods = machines.flatMap((machine) => machine.userPods ?? []);
  return userPods.reduce((sum, { count }) => sum + count, 0);
}

/**
 * The cost from creating the Deployment until all replicas run, and then the heap size in MB after
 * garbage collection. The heap includes every on-demand module, which a browser fetches only when
 * it's used.
 */
export async function deployment(replicas: number): Promise<Cost & { memory: number }> {
  const { session, cost } = await deploy(replicas);
  const bytes = heapUsed();
  // Using the session here keeps it from being garbage-collected before the measurement.
  if (countRunning(session.takeScene()) !== replicas) throw new Error('pods have ended');
  return { ...cost, memory: Math.round(bytes / 100_000) / 10 };
}

/**
 * The ratio of time per pod with `many` replicas to time per pod with `few`. The first run only
 * warms up the JIT.
 */
export async function deploymentGrowth(few: number, many: number): Promise<number> {
  await deploy(few);
  const amongFew = (await deploy(few)).cost.time / few;
  const amongMany = (await deploy(many)).cost.time / many;
  return Math.round((amongMany / amongFew) * 100) / 100;
}

async function deploy(replicas: number): Promise<{ session: Session; cost: Cost }> {
  const session = await openSession({ lesson });
  const { cluster } = session;
  cluster.runLine(cluster.machine('workstation'), createCommand(replicas));
  const running = (): number => countRunning(session.takeScene());
  const cost = costOf(() => {
    for (let second = 0; second < SECONDS_MAX && running() < replicas; second++) {
      session.advance(session.nowUs + 1_000_000, Number.MAX_SAFE_INTEGER);
    }
  });
  if (running() !== replicas) throw new Error(`${running()} of ${replicas} pods are running`);
  return { session, cost };
}
