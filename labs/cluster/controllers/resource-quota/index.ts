/**
 * The ResourceQuota controller keeps each quota's status up to date.
 *
 * It copies `spec.hard` to `status.hard`, which is what admission enforces, and computes
 * `status.used`. Admission adds to that usage as objects are created, so the controller recounts
 * only when the spec changes, when resources are freed, and every five minutes. The periodic
 * recount corrects for requests that were charged to a quota but then failed.
 *
 * The controller's code is loaded when the cluster gets its first quota.
 *
 * Source: pkg/controller/resourcequota
 */
import { resourceQuotaKind } from '../../api/index.ts';
import type { Controller } from '../../client/controller/index.ts';
import { awaitKindUsed } from '../../client/on-demand-kinds/index.ts';
import { loadModule } from '../../kernel/index.ts';

export const resourceQuotaController: Controller = {
  name: 'resourcequota-controller',
  account: 'resourcequota-controller',
  *start(context) {
    yield* awaitKindUsed(context.informers, resourceQuotaKind);
    yield* (yield* loadModule('quota-controller')).start(context, this.name);
  },
};
