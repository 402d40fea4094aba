/* Checks for adding the load balancer's IP address to the API servers' certificates. */
import { isValidFor, type ConfigMap } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { controlPlane } from '../kit/checks/checks.ts';
import { findRuns } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { PKI, readCertificates } from './pki.ts';

const BALANCER_IP = '10.0.0.10';
const LISTS_IP = /^apiServer:\s*\{?\s*certSANs:\s*(\[[^\]]*|(-\s*\S+\s+)*-\s*["']?)10\.0\.0\.10\b/m;

const readConfig = (view: LabView, host: string): string =>
  view.file?.(host, '/root/kubeadm.yaml') ?? '';

export const isPrepared = (view: LabView): boolean =>
  readConfig(view, 'workstation').includes(BALANCER_IP) && hasTemplate(view);

export function checkDownloaded(view: LabView): string | undefined {
  const config = readConfig(view, 'workstation');
  if (/^kind: ClusterConfiguration/m.test(config)) return undefined;
  return config && '`kubeadm.yaml` has to contain only the ConfigMap’s `ClusterConfiguration`.';
}

export function checkEdited(view: LabView): string | undefined {
  const config = readConfig(view, 'workstation');
  if (LISTS_IP.test(config)) return undefined;
  const isTried = /certSAN/i.test(config) || config.includes(BALANCER_IP);
  return isTried ? 'It should read `apiServer: {certSANs: [10.0.0.10]}`.' : '';
}

export function hasTemplate(view: LabView): boolean {
  return view.file?.('workstation', '/root/node.yaml')?.includes('InitConfiguration') === true;
}

export function checkDistributed(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene).map(({ name }) => name);
  if (nodes.every((name) => readConfig(view, name) === '')) return '';
  const lacking = nodes.find(
    (name) =>
      ![BALANCER_IP, `name: ${name}`].every((text) => readConfig(view, name).includes(text)),
  );
  return lacking && `\`${lacking}\` needs a \`kubeadm.yaml\` with the SAN and its own name.`;
}

export function checkCertificates(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene);
  const lacking = nodes.filter(({ name }) => !hasSan(view, name, BALANCER_IP));
  if (lacking.length === nodes.length) return '';
  return (
    lacking[0] && `The certificate on \`${lacking[0].name}\` doesn’t include \`${BALANCER_IP}\`.`
  );
}

/** A certificate that's made without the configuration lacks the name that kubeconfigs use. */
export function checkNameKept(view: LabView): string | undefined {
  const lacking = controlPlane(view.scene).find(({ name }) => !hasSan(view, name, 'lb'));
  return (
    lacking &&
    `The certificate on \`${lacking.name}\` has lost the name \`lb\`. Redo it with \`--config\`.`
  );
}

function hasSan(view: LabView, host: string, name: string): boolean {
  const [certificate] = readCertificates(view, host, `${PKI}/apiserver.crt`);
  return certificate !== undefined && isValidFor(certificate, name);
}

/** Each of these commands succeeds, so nothing else says why the SAN is still missing. */
export function explainAttempt(view: LabView): string | undefined {
  const command = findRuns(view, /kubeadm (certs renew|init phase certs) /).at(-1)?.command;
  if (command === undefined) return undefined;
  if (command.includes('certs renew')) {
    return 'Renewing copies the old certificate’s SANs. Create a new certificate instead.';
  }
  return command.includes('--config')
    ? 'The SAN is still missing. kubeadm keeps an existing certificate and key, so move them away.'
    : 'Without `--config`, kubeadm doesn’t know your SANs. Move the certificate and key away, ' +
        'and try again.';
}

export function checkUploaded(view: LabView): string | undefined {
  const stored = readObject<ConfigMap>(view, '/registry/configmaps/kube-system/kubeadm-config');
  return stored?.data?.['ClusterConfiguration']?.includes(BALANCER_IP) ? undefined : '';
}

export function onlyByIp({ command }: ProgramRun): string | undefined {
  if (!/--server=\S*\b10\.0\.0\.10\b/.test(command)) {
    return 'That didn’t use the IP address. Add `--server https://10.0.0.10:6443`.';
  }
  return /--(insecure|tls-server)/.test(command)
    ? 'That flag keeps kubectl from checking the address against the certificate. Leave it out.'
    : undefined;
}
