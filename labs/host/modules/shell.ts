import type { LoadRule } from '../rules/edited-rule.ts';
import type { ModuleTable } from './index.ts';

/** On-demand modules that any lab may ask for, in the order they are prefetched. */
export const shellModules = {
  'bash-builtins': () => import('../../shell/bash/builtins/implementations.ts'),
  'bash-scripting': () => import('../../shell/bash/scripting.ts'),
  'etcd-methods': () => import('../../cluster/etcd/service/rare-methods.ts'),
  'linux-tools': () => import('../../shell/linux-tools.ts'),
  shutdown: () => import('../../cluster/machine/shutdown.ts'),
  solver: () => import('../steps/solver.ts'),
  expectations: () => import('../steps/expectations.ts'),
  awk: () => import('../../shell/awk/index.ts'),
  regex: () => import('../../shell/regex/compile.ts'),
  etcdutl: () => import('../../shell/etcdutl/index.ts'),
  netstat: () => import('../../shell/netstat/index.ts'),
  openssl: () => import('../../shell/openssl/index.ts'),
  'host-tools': () => import('../../shell/host-tools/index.ts'),
  'value-replacer': () => import('../records/values/index.ts'),
  'etcd-metrics': () => import('../../cluster/etcd/metrics/metrics.ts'),
  'proxy-chains': () => import('../../cluster/proxy/chains.ts'),
  'etcd-flags': () => import('../../cluster/etcd/all-flags.ts'),
  'force-new-cluster': () => import('../../cluster/etcd/membership/force-new-cluster.ts'),
  inside: () => import('../reporter/inside-report.ts'),
  trace: () => import('../reporter/trace-report.ts'),
  why: () => import('../reporter/why-report.ts'),
  'rule-sandbox': (): Promise<LoadRule> =>
    import('../rules/edited-rule.ts').then(({ loadRuleSandbox }) => loadRuleSandbox()),
} satisfies ModuleTable;
