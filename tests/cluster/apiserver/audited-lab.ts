import { generations } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from './harness.ts';

export const POLICY = '/etc/policy.yaml';
export const LOG = '/var/log/audit/audit.log';

/** A generation 3 control plane, which has no API extensions. It hasn't started yet. */
export function inertLab(seed: string): ApiLab {
  const lab = new ApiLab(seed);
  lab.kernel.settings = generations[2]!;
  return lab;
}

/** A control plane that hasn't started yet. */
export function extendedLab(settings: { readonly listScale?: number } = {}): ApiLab {
  const lab = new ApiLab('audit');
  lab.kernel.settings = { ...lab.kernel.settings, ...settings };
  return lab;
}

export function auditedLab(policy: string, ...flags: readonly string[]): ApiLab {
  const lab = extendedLab();
  lab.node.machine.files.write(POLICY, policy);
  lab.extraFlags = [`--audit-policy-file=${POLICY}`, `--audit-log-path=${LOG}`, ...flags];
  return lab.start();
}
