import {
  INVALID_QUANTITY,
  parseQuantity,
  type ResourceQuota,
} from '../../../../cluster/api/index.ts';
import { canonicalAmount } from '../../../../cluster/api/quota/amounts.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { generatorFlags } from './create.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';

export const quotaFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('hard'),
  make.text('scopes'),
];

/** Source: kubectl pkg/cmd/create/create_quota.go */
export function* createQuota(session: Session): Task<number | Failure> {
  const name = readName(session, 'create quota');
  if (name instanceof Failure) return name;
  const [hard, scopes] = [session.text('hard'), session.text('scopes')];
  const spec: ResourceQuota['spec'] = {};
  for (const pair of hard === '' ? [] : hard.split(',')) {
    const [resource = '', quantity, extra] = pair.split('=');
    if (quantity === undefined || extra !== undefined) {
      return new Failure(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
    }
    if (parseQuantity(quantity) === undefined) return new Failure(INVALID_QUANTITY);
    spec.hard = { ...spec.hard, [resource]: canonicalAmount(quantity) };
  }
  if (scopes !== '') spec.scopes = scopes.split(',');
  if (spec.scopes?.includes('')) return new Failure('invalid resource quota scope ""');
  const quota: ResourceQuota = {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: metaOf(session, name),
    spec,
    status: {},
  };
  const path = `/api/v1/namespaces/${session.namespace}/resourcequotas`;
  return yield* sendObject(session, path, quota, createErrorFor('quota:'));
}
