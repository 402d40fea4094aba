/* The steps that add the load balancer's IP address to the API servers' certificates. */
import { isValidFor, type ConfigMap } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { controlPlane } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { matches, ran } from '../kit/checks/programs.ts';
import { PKI, readCertificates } from './pki.ts';

const BALANCER_IP = '10.0.0.10';
const GET_BY_IP = /kubectl get (?!.*--(insecure|tls-server)).*--server=\S*\b10\.0\.0\.10\b/;

const readConfig = (view: LabView, host: string): string =>
  view.file?.(host, '/root/kubeadm.yaml') ?? '';

export const isPrepared = (view: LabView): boolean =>
  readConfig(view, 'workstation').includes(BALANCER_IP) && hasTemplate(view);

export const sanConfig: Checklist = {
  tasks: [
    optional(ranOnce((one) => matches(one, GET_BY_IP) && one.command.includes(':6443'))),
    holds((view) => readConfig(view, 'workstation').includes('kind: ClusterConfiguration')),
    holds(
      (view) =>
        /apiServer:\s*\{?\s*certSANs:\s*[[-]\s*["']?10\.0\.0\.10\b/.test(
          readConfig(view, 'workstation'),
        ),
      (view) =>
        readConfig(view, 'workstation').includes(BALANCER_IP)
          ? 'It should read `apiServer: {certSANs: [10.0.0.10]}`.'
          : '',
    ),
    holds(hasTemplate),
  ],
};

export const san: Checklist = {
  requires: (view) =>
    isPrepared(view) ? undefined : 'This step needs the two files from the previous one.',
  tasks: [
    optional(
      holds((view) =>
        controlPlane(view.scene).every(({ name }) => readConfig(view, name).includes(BALANCER_IP)),
      ),
    ),
    { check: checkCertificates },
    holds(
      (view) =>
        readObject<ConfigMap>(view, '/registry/configmaps/kube-system/kubeadm-config')?.data?.[
          'ClusterConfiguration'
        ]?.includes(BALANCER_IP) === true,
    ),
    ranOnce((one) => ran(one, GET_BY_IP)),
  ],
};

function hasTemplate(view: LabView): boolean {
  return view.file?.('workstation', '/root/node.yaml')?.includes('InitConfiguration') === true;
}

function checkCertificates(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene);
  const lacking = nodes.filter(({ name }) => {
    const [certificate] = readCertificates(view, name, `${PKI}/apiserver.crt`);
    return certificate === undefined || !isValidFor(certificate, BALANCER_IP);
  });
  if (lacking.length === nodes.length) return '';
  return (
    lacking[0] && `The certificate on \`${lacking[0].name}\` doesn’t include \`${BALANCER_IP}\`.`
  );
}
