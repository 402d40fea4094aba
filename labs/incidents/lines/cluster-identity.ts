/* Detects a cluster that was rebuilt instead of restored, by the changed UID of `kube-system`. */
import type { Expectation } from '../incident.ts';

const PRINT_UID = "kubectl get namespace kube-system -o jsonpath='{.metadata.uid}'";
const RECORD = '~/.cluster-id';

/** Add this line to an incident's `setup`. It saves the UID that `keepsItsData` compares with. */
export const recordIdentity = `${PRINT_UID} > ${RECORD}`;

export const keepsItsData: Expectation = {
  run: `uid=$(${PRINT_UID}) || exit 0; test "$uid" = "$(cat ${RECORD})"`,
  otherwise:
    'This is a new cluster, without the old one’s objects. Redeploying the shop doesn’t bring ' +
    'back anyone’s Secrets, permissions or other workloads. Recover the original data.',
};
