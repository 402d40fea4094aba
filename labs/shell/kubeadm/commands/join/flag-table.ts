/* The flags of `kubeadm join`, with upstream's help texts. */
import { flag, type Flag } from '../../../../cluster/flags/index.ts';
import { sharedFlags } from '../../cli/flag-table.ts';

export const joinFlags: readonly Flag[] = [
  ...sharedFlags(
    'config',
    'cri-socket',
    'dry-run',
    'ignore-preflight-errors',
    'node-name',
    'patches',
  ),
  flag(
    'apiserver-advertise-address',
    'string',
    '',
    "If the node should host a new control plane instance, the IP address the API Server will advertise it's listening on. If not set the default network interface will be used.",
  ),
  flag(
    'apiserver-bind-port',
    'int32',
    '6443',
    'If the node should host a new control plane instance, the port for the API Server to bind to.',
  ),
  flag(
    'certificate-key',
    'string',
    '',
    'Use this key to decrypt the certificate secrets uploaded by init. The certificate key is a hex encoded string that is an AES key of size 32 bytes.',
  ),
  flag('control-plane', 'bool', 'false', 'Create a new control plane instance on this node'),
  flag(
    'discovery-file',
    'string',
    '',
    'For file-based discovery, a file or URL from which to load cluster information. Not simulated in this lab.',
  ),
  flag(
    'discovery-token',
    'string',
    '',
    'For token-based discovery, the token used to validate cluster information fetched from the API server.',
  ),
  flag(
    'discovery-token-ca-cert-hash',
    'strings',
    '',
    'For token-based discovery, validate that the root CA public key matches this hash (format: "<type>:<value>").',
  ),
  flag(
    'discovery-token-unsafe-skip-ca-verification',
    'bool',
    'false',
    'For token-based discovery, allow joining without --discovery-token-ca-cert-hash pinning.',
  ),
  flag(
    'tls-bootstrap-token',
    'string',
    '',
    'Specify the token used to temporarily authenticate with the Kubernetes Control Plane while joining the node.',
  ),
  flag(
    'token',
    'string',
    '',
    'Use this token for both discovery-token and tls-bootstrap-token when those values are not provided.',
  ),
];
