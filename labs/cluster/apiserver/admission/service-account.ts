import {
  copyOf,
  isStatus,
  serviceAccountKind,
  type Pod,
  type ServiceAccount,
  type Status,
} from '../../api/index.ts';
import { MILLISECOND, sleep, type Task } from '../../kernel/index.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';
import { mountToken, wantsToken } from './token-volume.ts';

export const MIRROR_KEY = 'kubernetes.io/config.mirror';

/** Source: plugin/pkg/admission/serviceaccount `getServiceAccount` */
const RETRY_US = 100 * MILLISECOND;
const TRIES_MAX = 10;

/**
 * Assigns each pod a service account (`default` if unset), mounts its token and copies its image
 * pull secrets. The lookup retries briefly, because a new namespace's default account may not exist
 * yet.
 *
 * Source: plugin/pkg/admission/serviceaccount
 */
export const serviceAccount: Plugin = {
  name: 'ServiceAccount',
  kinds: ['Pod'],
  *admit(admission) {
    const { metadata, spec } = admission.object as Pod;
    if (admission.operation !== 'create' || !spec) return undefined;
    if (metadata.annotations?.[MIRROR_KEY] !== undefined) {
      if (!spec.serviceAccountName) return undefined;
      return deny(admission, 'a mirror pod may not reference service accounts');
    }
    const name = spec.serviceAccountName || 'default';
    spec.serviceAccountName = name;
    spec.serviceAccount = name;
    const account = yield* waitForAccount(admission, name);
    if (isStatus(account)) return account;
    const pod = admission.object as Pod;
    if (wantsToken(pod, account)) mountToken(pod, admission.random());
    const { imagePullSecrets = [] } = account;
    if (!spec.imagePullSecrets?.length && imagePullSecrets.length > 0) {
      spec.imagePullSecrets = copyOf(imagePullSecrets);
    }
    return undefined;
  },
};

function* waitForAccount(admission: Admission, name: string): Task<ServiceAccount | Status> {
  const { deadlineUs, namespace, admissionContext } = admission;
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    if (tries > 0) yield* sleep(RETRY_US);
    const account = yield* admissionContext.find(serviceAccountKind, namespace, name, deadlineUs);
    if (account) return account;
  }
  const why = `serviceaccount "${name}" not found`;
  return deny(admission, `error looking up service account ${namespace}/${name}: ${why}`);
}
