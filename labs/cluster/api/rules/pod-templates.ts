// Rules for ReplicationController and PodTemplate.
import { required } from '../field-error.ts';
import type { KindRules } from '../kind.ts';
import { nameColumn } from '../kinds/column-table.ts';
import { checkNotNegative } from '../kinds/field-checks.ts';
import { replicaSetKind, type ReplicationController } from '../kinds/index.ts';
import { setTemplateDefaults } from '../kinds/pod-defaults.ts';
import {
  checkTemplate,
  checkWorkload,
  containerImages,
  containerNames,
  type PodTemplate,
} from '../kinds/pod-template.ts';
import { formatSelector, selectorOf } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { column } from './paths.ts';

export const replicationControllerRules: KindRules<ReplicationController> = {
  hasGeneration: true,
  selectableFields: ['status.replicas'],
  columns: replicaSetKind.columns.map((one) =>
    one.name === 'Selector'
      ? { ...one, cell: (object) => formatSelector(selectorOf(object)) }
      : one,
  ),
  checkName: isDnsSubdomain,
  setDefaults: (draft) => {
    replicaSetKind.setDefaults(draft);
    const { metadata, spec } = draft;
    const labels = spec.template.metadata?.labels;
    if (!labels) return;
    if (Object.keys(spec.selector ?? {}).length === 0) spec.selector = { ...labels };
    metadata.labels ??= { ...labels };
  },
  // A ReplicationController's selector is mutable, unlike a ReplicaSet's.
  validate: ({ spec }) => [
    ...checkNotNegative(spec.replicas, 'spec.replicas'),
    ...checkNotNegative(spec.minReadySeconds, 'spec.minReadySeconds'),
    ...(spec.selector && Object.keys(spec.selector).length > 0
      ? checkWorkload(
          { selector: { matchLabels: spec.selector }, template: spec.template },
          undefined,
          'ReplicationController',
        )
      : [required('spec.selector')]),
  ],
};

interface StoredTemplate extends KubeObject {
  template: PodTemplate;
}

const templateOf = (object: KubeObject): PodTemplate => (object as StoredTemplate).template;

export const podTemplateRules: KindRules<StoredTemplate> = {
  columns: [
    nameColumn,
    column('Containers', (object) => containerNames(templateOf(object))),
    column('Images', (object) => containerImages(templateOf(object))),
    column(
      'Pod Labels',
      (object) =>
        formatSelector({ matchLabels: templateOf(object).metadata?.labels ?? {} }) || '<none>',
    ),
  ],
  checkName: isDnsSubdomain,
  setDefaults: (draft) => {
    draft.template ??= { spec: { containers: [] } };
    draft.template.spec ??= { containers: [] };
    setTemplateDefaults(draft.template);
  },
  validate: ({ template }) => checkTemplate(template, 'template'),
};
