import { COMPLETION_INDEX, type Container, type Job, type Pod } from '../../api/index.ts';
import type { PodTemplate } from '../../api/index.ts';
import { choosePodsToDelete } from '../../client/pod-control/index.ts';

/*
 * Indexed Jobs, which need one successful pod for each completion index.
 *
 * Source: pkg/controller/job/indexed_job_utils.go
 */

const VARIABLE = 'JOB_COMPLETION_INDEX';

export function isIndexed({ spec }: Job): boolean {
  return spec.completionMode === 'Indexed';
}

/** The pod's completion index, or undefined if it's missing or out of range. */
export function indexOf({ metadata }: Pod, { spec }: Job): number | undefined {
  const text = metadata.annotations?.[COMPLETION_INDEX] ?? '';
  const index = /^\d+$/.test(text) ? Number(text) : Infinity;
  return index < (spec.completions ?? 0) ? index : undefined;
}

/** Parses `0-2,5` as 0, 1, 2 and 5. Indexes that are out of range are dropped. */
export function parseIndexes(text: string, completions: number): number[] {
  return text.split(',').flatMap((part) => {
    const [first = NaN, last = first] = part.split('-').map((one) => Number.parseInt(one, 10));
    const length = Math.min(last, completions - 1) - first + 1;
    return length > 0 ? Array.from({ length }, (_, at) => first + at) : [];
  });
}

/** Formats indexes like `0-2,5`. A run of only two is written `0,1`. */
export function formatIndexes(indexes: readonly number[]): string {
  const runs: [first: number, last: number][] = [];
  for (const index of indexes.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run && run[1] >= index - 1) run[1] = index;
    else runs.push([index, index]);
  }
  const format = ([first, last]: [number, number]): string => {
    if (first === last) return String(first);
    return `${first}${last === first + 1 ? ',' : '-'}${last}`;
  };
  return runs.map(format).join(',');
}

/** The lowest `count` indexes that are neither completed nor running. */
export function pendingIndexes(
  { spec }: Job,
  taken: ReadonlySet<number | undefined>,
  count: number,
): number[] {
  const found: number[] = [];
  for (let index = 0; index < (spec.completions ?? 0) && found.length < count; index++) {
    if (!taken.has(index)) found.push(index);
  }
  return found;
}

/** The pods to delete: duplicates of an index (the best one is kept), and any without an index. */
export function surplusIndexedPods(job: Job, pods: readonly Pod[], nowSeconds: number): Pod[] {
  const groups = new Map<number | undefined, Pod[]>();
  for (const pod of pods) {
    const index = indexOf(pod, job);
    groups.set(index, [...(groups.get(index) ?? []), pod]);
  }
  return [...groups].flatMap(([index, group]) => {
    const count = index === undefined ? group.length : group.length - 1;
    return choosePodsToDelete(group, [], count, nowSeconds);
  });
}

/** Adds the completion index to a template as an annotation, label, variable and hostname. */
export function indexedTemplate({ metadata }: Job, template: PodTemplate, index: number) {
  const { annotations, labels } = template.metadata ?? {};
  const mark = { [COMPLETION_INDEX]: String(index) };
  const addIndexVariable = (container: Container): Container => {
    const { env = [] } = container;
    if (env.some(({ name }) => name === VARIABLE)) return container;
    const fieldRef = { fieldPath: `metadata.labels['${COMPLETION_INDEX}']` };
    return { ...container, env: [...env, { name: VARIABLE, valueFrom: { fieldRef } }] };
  };
  const { containers, initContainers } = template.spec;
  return {
    metadata: {
      ...template.metadata,
      annotations: { ...annotations, ...mark },
      labels: { ...labels, ...mark },
    },
    spec: {
      ...template.spec,
      hostname: `${metadata.name}-${index}`,
      containers: containers.map(addIndexVariable),
      ...(initContainers && { initContainers: initContainers.map(addIndexVariable) }),
    },
  };
}
