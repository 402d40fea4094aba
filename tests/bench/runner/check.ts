/* The plain run, which checks figures against their limits, and `--update`. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Figure, Workload } from '../figure.ts';
import { buildSite, root } from './checkouts.ts';
import { measure, valueOf } from './measure.ts';
import { judge, type Baseline, type Verdict } from './verdict.ts';

const baselineFile = new URL('../baseline.json', import.meta.url);
const node = Number.parseInt(process.versions.node, 10);

const readBaseline = (): Baseline => JSON.parse(readFileSync(baselineFile, 'utf8')) as Baseline;

export function check(workloads: readonly Workload[]): Verdict[] {
  const baseline = readBaseline();
  return measureAll(workloads, (figure, value) => judge(figure, value, baseline, node));
}

/** Records the values of the selected figures, and drops those of figures that no longer exist. */
export function updateBaseline(selected: readonly Workload[], all: readonly Workload[]): Verdict[] {
  const old = readBaseline();
  const measured = { ...old.values };
  const verdicts = measureAll(selected, (figure, value) => {
    const verdict = judge(figure, value, { node, values: { [figure.id]: value } }, node);
    if (verdict.status === 'ok') measured[figure.id] = value;
    return verdict;
  });
  const figures = all.flatMap((workload) => workload.figures);
  const values = Object.fromEntries(figures.map(({ id }) => [id, measured[id]]));
  const isUpdated = ({ id }: Figure): boolean =>
    verdicts.some((verdict) => verdict.id === id && verdict.status === 'ok');
  const isForThisNode = figures.filter(({ dependsOnNode }) => dependsOnNode).every(isUpdated);
  // One baseline can't mix the figures of two versions of V8.
  for (const { dependsOnNode, id } of figures) {
    if (dependsOnNode && !isForThisNode && old.node !== node) values[id] = old.values[id];
  }
  const baseline = { node: isForThisNode ? node : old.node, values };
  writeFileSync(baselineFile, `${JSON.stringify(baseline, undefined, 2)}\n`);
  return verdicts;
}

type Judge = (figure: Figure, value: number) => Verdict;

function measureAll(workloads: readonly Workload[], judgeValue: Judge): Verdict[] {
  let isBuilt: boolean | undefined;
  return workloads.flatMap((workload) =>
    [false, true].flatMap((isProfiled) => {
      const figures = workload.figures.filter((one) => (one.isProfiled ?? false) === isProfiled);
      if (figures.length === 0) return [];
      try {
        if (workload.needsSite && !(isBuilt ??= buildSite(root))) {
          throw new Error('the site failed to build');
        }
        const readings = measure(workload, { isProfiled });
        return figures.map((figure) => report(figure, valueOf(figure, readings), judgeValue));
      } catch (error) {
        const note = (error as Error).message;
        return figures.map(({ id }): Verdict => ({ id, status: 'failed', note }));
      }
    }),
  );
}

function report(figure: Figure, value: number, judgeValue: Judge): Verdict {
  const { id, name, unit } = figure;
  const verdict = judgeValue(figure, value);
  const { limit, status } = verdict;
  console.log(JSON.stringify({ name, value, unit, limit, id, status }));
  return verdict;
}
