import type { KindRules } from '../kind.ts';
import { ageColumn, nameColumn } from '../kinds/column-table.ts';
import { isDnsSubdomain } from '../name-rule.ts';

const plain: KindRules = { columns: [nameColumn, ageColumn], checkName: isDnsSubdomain };

export const kindRules = {
  PersistentVolume: plain,
  PersistentVolumeClaim: plain,
  StorageClass: plain,
};
