import type { MachineFiles } from '../profiles/machine-files.ts';

const ETCD_PKI = '/etc/kubernetes/pki/etcd';

/**
 * A wrapper script that supplies etcdctl's certificates. Global environment variables wouldn't
 * work: etcdctl exits if an option is given both as a flag and as a variable, so every command with
 * certificate flags would fail.
 */
const ETCDCTL = `#!/bin/bash
# etcd requires a client certificate. This wrapper supplies one unless you pass your own.
case " $*" in
  *" --cacert"* | *" --cert"* | *" --key="* | *" --key "*) ;;
  *)
    export ETCDCTL_CACERT="\${ETCDCTL_CACERT-${ETCD_PKI}/ca.crt}"
    export ETCDCTL_CERT="\${ETCDCTL_CERT-${ETCD_PKI}/healthcheck-client.crt}"
    export ETCDCTL_KEY="\${ETCDCTL_KEY-${ETCD_PKI}/healthcheck-client.key}"
    ;;
esac
exec /usr/bin/etcdctl "$@"
`;

export const etcdctlWrapper: MachineFiles = { '/usr/local/bin/etcdctl': ETCDCTL };
