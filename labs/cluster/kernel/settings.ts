import { generations, type Generation } from './generations.ts';

/** What components read from the kernel: the cluster's generation, and a little of its topology. */
export interface ClusterSettings extends Generation {
  /** Whether the hosts start without Kubernetes, and so without a CNI. */
  readonly isEmpty?: true | undefined;
  /** How many objects each listed one stands for. If it's absent, requests cost nothing. */
  readonly listScale?: number | undefined;
}

/** What a new lab gets. A kernel without a cluster, as in a component's tests, has it too. */
export const defaultSettings: ClusterSettings = generations.at(-1)!;
