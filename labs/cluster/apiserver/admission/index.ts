/**
 * Admission: a last look at what somebody is about to write.
 *
 * Authorization knows who asks and for what, but not what the object says. Admission does: a row of
 * plugins sees each write after that, each with the draft and with what is there now. A plugin may
 * fill something in, look at other objects and wait for them, or refuse. A cluster's own rules live
 * here: that a namespace which is going takes nothing new, that a kubelet writes only about itself,
 * that nobody hands out rights which he does not have.
 *
 * What it leaves out: webhooks, policies in CEL, quotas and limit ranges, and all plugins for kinds
 * that there are not.
 *
 * Source: apiserver admission; plugin/pkg/admission
 */
import type { Status } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import type { Admission, Plugin } from './plugin.ts';
import { escalation } from './escalation.ts';
import { namespaceLifecycle } from './namespace-lifecycle.ts';
import { nodeRestriction } from './node-restriction.ts';
import { defaultTolerationSeconds } from './pod-defaults.ts';
import { podLimit } from './pod-limit.ts';
import { priority } from './priority.ts';
import { serviceAccount } from './service-account.ts';
import { storageLimit } from './storage-limit.ts';

export type { Admission, Surroundings } from './plugin.ts';

/** All plugins, in the order in which they are asked; NodeRestriction only where it is enabled. */
const plugins: readonly Plugin[] = [
  namespaceLifecycle,
  serviceAccount,
  nodeRestriction,
  priority,
  defaultTolerationSeconds,
  escalation,
  podLimit,
  storageLimit,
];

/** Asks every plugin. Errors: the first refusal. */
export function* admit(
  admission: Admission,
  enabled: ReadonlySet<string>,
): Task<Status | undefined> {
  for (const plugin of plugins) {
    if (plugin === nodeRestriction && !enabled.has(plugin.name)) continue;
    if (plugin.kinds && !plugin.kinds.includes(admission.kind.kind)) continue;
    const refusal = yield* plugin.admit(admission);
    if (refusal) return refusal;
  }
  return undefined;
}
