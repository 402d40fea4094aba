/* The types of the benchmark's tables, which are the files named *-workloads.ts. */
import type { Chapter } from './measures/first-commands.ts';
import type { BrowserSite } from './measures/lab-in-chromium.ts';

export interface Figure {
  /** What `npm run bench -- WORD` matches, and the figure's key in baseline.json. */
  readonly id: string;
  readonly name: string;
  readonly unit: string;
  /** Which of its workload's readings this is. */
  readonly reading: string;
  /** Fails the run above this value. Only for figures that don't depend on the machine's load. */
  readonly budget?: number;
  /** Fails the run at more than this much above the figure's value in baseline.json. */
  readonly marginPercent?: number;
  /** For times. A missed target is reported, and doesn't fail the run. */
  readonly target?: number;
  /** More is better, so the target is a minimum. */
  readonly isRate?: boolean;
  /** The figure is read in a second, profiled process: see measures/profiler.ts. */
  readonly isProfiled?: boolean;
  /** The value changes with V8's object layout, so the baseline holds for one version of Node. */
  readonly dependsOnNode?: boolean;
  /** `--against` compares the figure by default, or only if a word selects it. */
  readonly compare?: 'always' | 'if-selected';
  /** `--against` takes one pair, because a run takes minutes or always gives the same value. */
  readonly isMeasuredOnce?: boolean;
  /** `--against` starts with at most this many pairs, because each is slow. */
  readonly pairsMax?: number;
}

/** `slow` is throttled: see measures/slow-site.ts. */
export type Connection = 'local' | 'slow';

export type Readings = Readonly<Record<string, number>>;

/** Something to run in a process of its own, and the figures that the run gives. */
export interface Workload {
  readonly id: string;
  readonly figures: readonly Figure[];
  readonly needsSite?: boolean;
  /** For `--against`: what to sample in Chromium, on each checkout's site. */
  readonly inChromium?: { readonly connection?: Connection } & (
    | { readonly chapter: Chapter }
    | { readonly sample: (place: BrowserSite) => Promise<number> }
    // For a tool that starts its own Chromium. One run gives every figure of the workload.
    | { readonly audit: (checkout: string) => Promise<Readings> }
  );
  /**
   * Imports its code when called, so that the tables load without the simulator.
   * @param checkout the folder of the checkout that's being measured
   */
  readonly measure: (checkout: string) => Promise<Readings>;
}

/** A workload with one figure. */
export function single(
  figure: Omit<Figure, 'reading'>,
  measure: (checkout: string) => Promise<number>,
): Workload {
  return {
    id: figure.id,
    figures: [{ ...figure, reading: 'value' }],
    measure: async (checkout) => ({ value: await measure(checkout) }),
  };
}
