import type { PodTemplate, Volume } from '../../../../cluster/api/index.ts';
import { describeContainers } from './container.ts';
import type { DescribePage } from './page.ts';
import { formatToleration } from './pod.ts';
import { describeVolumes } from './volumes.ts';

/** Source: kubectl pkg/describe/describe.go `DescribePodTemplate` */
export function describeTemplate(page: DescribePage, { metadata = {}, spec }: PodTemplate): void {
  page.line(0, 'Pod Template:');
  page.labels('  Labels', metadata.labels);
  if (Object.keys(metadata.annotations ?? {}).length > 0) {
    page.annotations(metadata.annotations, '  Annotations');
  }
  if (spec.serviceAccountName) page.line(1, 'Service Account:', spec.serviceAccountName);
  if (spec.initContainers?.length) {
    describeContainers(page, 'Init Containers', spec.initContainers, [], true);
  }
  describeContainers(page, 'Containers', spec.containers, [], true);
  describeVolumes(page, (spec.volumes ?? []) as readonly Volume[], true);
  if (spec.topologySpreadConstraints?.length) {
    const shown = spec.topologySpreadConstraints.map(
      ({ maxSkew, topologyKey, whenUnsatisfiable }) => {
        return `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded`;
      },
    );
    page.list('  Topology Spread Constraints', shown);
  }
  if (spec.priorityClassName) page.line(1, 'Priority Class Name:', spec.priorityClassName);
  page.labels('  Node-Selectors', spec.nodeSelector);
  page.list('  Tolerations', (spec.tolerations ?? []).map(formatToleration));
}
