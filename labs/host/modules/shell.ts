import type { ModuleTable } from './index.ts';

/** On-demand modules that any lab may ask for. */
export const shellModules: ModuleTable = {
  awk: () => import('../../shell/awk/index.ts'),
  regex: () => import('../../shell/regex/compile.ts'),
};
