// Source: kubectl pkg/describe/describe.go `describeQuota`, `describeLimitRange`
import type { LimitRange, ResourceQuota } from '../../../../cluster/api/index.ts';
import { formatQuantity, valueOf } from '../../../../cluster/api/quota/amounts.ts';
import { DescribePage } from './page.ts';

const scopeHelp: Readonly<Record<string, string>> = {
  Terminating:
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node ' +
    'before being actively terminated by the system.',
  NotTerminating:
    'Matches all pods that do not have an active deadline. These pods usually include long ' +
    'running pods whose container command is not expected to terminate.',
  BestEffort:
    'Matches all pods that do not have resource requirements set. These pods have a best effort ' +
    'quality of service.',
  NotBestEffort:
    'Matches all pods that have at least one resource requirement set. These pods have a ' +
    'burstable or guaranteed quality of service.',
};

export function describeQuota(quota: ResourceQuota, wallUs: number): string {
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', quota.metadata.name);
  page.line(0, 'Namespace:', quota.metadata.namespace);
  describeUsage(page, quota, 0);
  return page.finish();
}

/** The quota section of `kubectl describe namespace`. */
export function describeQuotas(page: DescribePage, quotas: readonly ResourceQuota[]): void {
  page.line(0, quotas.length > 0 ? '\nResource Quotas' : '\nNo resource quota.');
  for (const quota of quotas) {
    page.line(1, 'Name:', quota.metadata.name);
    describeUsage(page, quota, 1);
  }
}

function describeUsage(page: DescribePage, { spec, status }: ResourceQuota, level: 0 | 1): void {
  const { hard = {}, used = {} } = status ?? {};
  const scopes = (spec.scopes ?? []).toSorted();
  const [bullet, rule] = level === 0 ? [' *', '----'] : ['*', '---'];
  if (scopes.length > 0) page.line(level, 'Scopes:', scopes.join(', '));
  for (const scope of scopes)
    if (scopeHelp[scope]) page.line(level, `${bullet} ${scopeHelp[scope]}`);
  page.line(level, 'Resource', 'Used', 'Hard');
  page.line(level, '--------', rule, rule);
  for (const name of Object.keys(hard).sort()) {
    const like = level === 0 ? hard[name]! : (used[name] ?? '');
    page.line(level, name, formatQuantity(valueOf(used[name]), like), hard[name]);
  }
}

export function describeLimitRange(range: LimitRange, wallUs: number): string {
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', range.metadata.name);
  page.line(0, 'Namespace:', range.metadata.namespace);
  describeLimits(page, [range], '');
  return page.finish();
}

/** The LimitRange section of `kubectl describe namespace`. */
export function describeLimitRanges(page: DescribePage, ranges: readonly LimitRange[]): void {
  page.line(0, ranges.length > 0 ? '\nResource Limits' : '\nNo LimitRange resource.');
  if (ranges.length > 0) describeLimits(page, ranges, ' ');
}

function describeLimits(page: DescribePage, ranges: readonly LimitRange[], indent: string): void {
  const titles = [
    'Resource',
    'Min',
    'Max',
    'Default Request',
    'Default Limit',
    'Max Limit/Request Ratio',
  ];
  page.line(0, `${indent}Type`, ...titles);
  page.line(0, `${indent}----`, ...titles.map((title) => '-'.repeat(title.length)));
  for (const item of ranges.flatMap(({ spec }) => spec.limits ?? [])) {
    const cells = [
      item.min,
      item.max,
      item.defaultRequest,
      item.default,
      item.maxLimitRequestRatio,
    ];
    const names = new Set(cells.flatMap((amounts) => Object.keys(amounts ?? {})));
    for (const name of [...names].sort()) {
      page.line(0, indent + item.type, name, ...cells.map((amounts) => amounts?.[name] ?? '-'));
    }
  }
}
