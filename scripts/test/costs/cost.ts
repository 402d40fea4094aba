// What a test file costs, and the costs that are recorded in tests/costs/.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

/** These don't depend on the machine or its load, so they can have a fixed budget. */
export interface Counts {
  /** Clusters booted in Node. */
  readonly boots: number;
  /** Kernel steps run in Node. */
  readonly steps: number;
  /** Labs opened in a browser. A reload or a rewind opens one again. */
  readonly labs: number;
}

export interface Cost extends Counts {
  /** Used to order and shard a run. It has no budget. */
  readonly seconds: number;
}

/** By test file, relative to the project root. */
export type Costs = Readonly<Record<string, Cost>>;

export type TestSet = 'quick' | 'full';

export const ZERO_COST: Cost = { seconds: 0, boots: 0, steps: 0, labs: 0 };

const inProject = (path: string): string =>
  fileURLToPath(new URL(`../../../${path}`, import.meta.url));

export const recordedFileOf = (set: TestSet): string => inProject(`tests/costs/${set}.json`);

/** Every whole run leaves its costs here, so that recording them needs no second run. */
export const lastRunFileOf = (set: TestSet): string => inProject(`.cache/costs/${set}.json`);

export function sumCosts(costs: readonly Partial<Cost>[]): Cost {
  const sum = (key: keyof Cost): number => costs.reduce((all, cost) => all + (cost[key] ?? 0), 0);
  return { seconds: sum('seconds'), boots: sum('boots'), steps: sum('steps'), labs: sum('labs') };
}

export function readCosts(file: string): Costs {
  if (!existsSync(file)) return {};
  const stored = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Partial<Cost>>;
  return Object.fromEntries(Object.entries(stored).map(([name, cost]) => [name, sumCosts([cost])]));
}

/** One line for each file, without zeros. A file that costs nothing is left out. */
export function writeCosts(file: string, costs: Costs): void {
  const lines = Object.keys(costs)
    .sort()
    .flatMap((name) => {
      const { seconds, boots, steps, labs } = costs[name]!;
      const cost = { seconds: Math.round(seconds), boots, steps, labs };
      const text = JSON.stringify(cost, (_, value: unknown) => (value === 0 ? undefined : value));
      return text === '{}' ? [] : [`  ${JSON.stringify(name)}: ${text}`];
    });
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
}

/** Returns a function that looks up a Node test file's recorded time, in either set. */
export function createSecondsLookup(): (file: string) => number {
  const costs = { ...readCosts(recordedFileOf('quick')), ...readCosts(recordedFileOf('full')) };
  return (file) => costs[file]?.seconds ?? 0;
}
