/* A lab that has been open for a while, in Node. Undo and shared links replay like reopening. */
import type { Figure, Workload } from './figure.ts';

function longLab(minutes: number, compare: NonNullable<Figure['compare']>): Workload {
  const id = `used-${minutes}-min`;
  const figure = (suffix: string, reading: string, what: string, unit: string): Figure => ({
    id: `${id}-${suffix}`,
    name: `ten commands in ${minutes} minutes: ${what}`,
    unit,
    reading,
    pairsMax: 2,
  });
  const counted = { marginPercent: 5 };
  return {
    id,
    figures: [
      { ...figure('reopen', 'reopen', 'reopening', 'ms'), compare },
      { ...figure('why', 'why', 'Why? about the ninth', 'ms'), compare },
      { ...figure('why-again', 'whyAgain', 'then Why? about the tenth', 'ms'), compare },
      { ...figure('memory', 'memory', 'the lab’s heap', 'MB'), compare },
      figure('why-memory', 'keptMemory', 'the heap with the replay that Why? keeps', 'MB'),
      { ...figure('reopen-steps', 'steps', 'kernel steps to reopen', 'steps'), ...counted },
      {
        ...figure('why-again-steps', 'whyAgainSteps', 'kernel steps for the second Why?', 'steps'),
        ...counted,
      },
    ],
    measure: async () => (await import('./measures/long-lab.ts')).longLab(minutes),
  };
}

function provedCause(minutes: number): Workload {
  const id = `cause-${minutes}-min`;
  const name = `a cause that Why? proves by replay, at minute ${minutes}`;
  return {
    id,
    figures: [{ id, name, unit: 'ms', reading: 'time', pairsMax: 2, compare: 'if-selected' }],
    measure: async () => (await import('./measures/proved-cause.ts')).provedCause(minutes),
  };
}

export const longLabWorkloads = [
  longLab(10, 'if-selected'),
  longLab(100, 'always'),
  provedCause(1),
  provedCause(60),
];
