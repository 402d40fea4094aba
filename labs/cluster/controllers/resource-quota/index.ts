/**
 * The ResourceQuota controller keeps each quota's status up to date.
 *
 * It copies `spec.hard` to `status.hard`, which is what admission enforces, and counts
 * `status.used`. Admission adds to that count as objects are created, so the controller only
 * recounts when the spec changes, when something is released, and every five minutes. That last
 * pass corrects a request that was charged and then failed. Its code is loaded when the cluster
 * gets its first quota.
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
