/* The steps that add the load balancer's IP address to the API servers' certificates. */
import { isValidFor, type ConfigMap } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { controlPlane } from '../kit/checks/checks.ts';
import { findRuns } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { doneBy } from '../kit/starts/starts.ts';
import {
  advising,
  anyAnswer,
  briefly,
  condition,
  output,
  provided,
  ran,
  reached,
  shown,
  typed,
  type Step,
} from '../kit/tasks/index.ts';
import { linesOf, unexpired, valid } from './expiry.ts';
import { PKI, readCertificates } from './pki.ts';

const BALANCER_IP = '10.0.0.10';
const BY_IP = 'kubectl --server https://10.0.0.10:6443 get nodes';
const LISTS_IP = /^apiServer:\s*\{?\s*certSANs:\s*(\[[^\]]*|(-\s*\S+\s+)*-\s*["']?)10\.0\.0\.10\b/m;

const readConfig = (view: LabView, host: string): string =>
  view.file?.(host, '/root/kubeadm.yaml') ?? '';

const isPrepared = (view: LabView): boolean =>
  readConfig(view, 'workstation').includes(BALANCER_IP) && hasTemplate(view);

export const sanConfig: Step = {
  id: 'san-config',
  edition: 2,
  title: 'Find a missing SAN',
  focus: ['kube-apiserver', 'haproxy'],
  highlight: ['lb'],
  starts: [valid],
  needs: [unexpired],
  essentialAction: 'sed -i',
  tasks: [
    {
      id: 'by-ip',
      text: 'List the nodes through the load balancer’s IP address, at `10.0.0.10:6443`.',
      hint: 'Use `--server`, with HTTPS and port 6443.',
      command: BY_IP,
      fails: 'not 10.0.0.10',
      isKeyMoment: true,
      marks: ['not 10.0.0.10'],
      check: output({
        by: /(kubectl|curl) /,
        what: 'the certificate error for that address',
        shows: /not 10\.0\.0\.10\b|no alternative certificate.*10\.0\.0\.10\b/,
        tip: 'Use `--server https://10.0.0.10:6443`, and no other flag.',
      }),
      isOptional: true,
    },
    {
      id: 'download',
      text: 'Find kubeadm’s `ClusterConfiguration` in `kube-system`. Save it as `kubeadm.yaml`.',
      isSpoiler: true,
      hint:
        'It’s a key of the ConfigMap `kubeadm-config`. Print only that key with `-o jsonpath`, ' +
        'as you did for Kim’s certificate.',
      command:
        'kubectl -n kube-system get configmap kubeadm-config -o ' +
        "jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml",
      marks: [],
      check: reached(checkDownloaded),
    },
    {
      id: 'edit',
      text: 'In `kubeadm.yaml`, give `apiServer` a `certSANs` list with that address.',
      isSpoiler: true,
      highlight: ['kube-apiserver'],
      hint: 'Replace the `{}` after `apiServer` with `{certSANs: [10.0.0.10]}`.',
      command: "sed -i 's/^apiServer: {}/apiServer: {certSANs: [10.0.0.10]}/' kubeadm.yaml",
      marks: [],
      check: reached(checkEdited),
    },
    {
      id: 'template',
      ...shown(
        'Write a template for each node’s own names',
        "printf '%s\\n' --- 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: " +
          "InitConfiguration' 'nodeRegistration: {name: NODE}' 'localAPIEndpoint: " +
          "{advertiseAddress: ADDRESS}' > node.yaml",
      ),
      isSpoiler: true,
      highlight: ['kube-apiserver'],
      hint: 'Select the command to put it in the terminal.',
      marks: [],
      check: reached((view) => (hasTemplate(view) ? undefined : '')),
    },
  ],
  done: 'the configuration has the new SAN, but the certificates don’t yet.',
};

export const san: Step = {
  id: 'san',
  title: 'Add a missing SAN',
  focus: ['kube-apiserver', 'haproxy'],
  highlight: ['kube-apiserver'],
  starts: [valid, doneBy(isPrepared, linesOf(sanConfig))],
  needs: [
    unexpired,
    briefly(condition('`kubeadm.yaml` and `node.yaml` from the previous step', isPrepared)),
  ],
  formerGoal: (view) =>
    checkCertificates(view) === undefined &&
    checkUploaded(view) === undefined &&
    view.programs.some((one) => one.code === 0 && onlyByIp(one) === undefined),
  essentialAction: 'phase certs apiserver',
  tasks: [
    {
      id: 'distribute',
      ...shown(
        'Give each node its configuration',
        'for n in 1 2 3; do sed "s/NODE/cp-$n/; s/ADDRESS/10.0.0.2$n/" kubeadm.yaml ' +
          'node.yaml | ssh cp-$n "cat > kubeadm.yaml"; done',
      ),
      hint: 'It joins the two files, and fills in the node’s name and address.',
      marks: [],
      check: reached(checkDistributed),
      isOptional: true,
    },
    {
      id: 'recreate',
      text: 'Get the new SAN into `apiserver.crt` on all three nodes.',
      hint:
        'Run the phase on one node, and read what it prints. kubeadm only creates a ' +
        `certificate that isn’t in \`${PKI}\` yet.`,
      command:
        "for n in 1 2 3; do ssh cp-$n 'kubeadm config validate --config kubeadm.yaml && " +
        `{ mv ${PKI}/apiserver.{crt,key} .; ` +
        "kubeadm init phase certs apiserver --config kubeadm.yaml; }'; done",
      prints: '10.0.0.10',
      marks: ['10.0.0.10'],
      check: advising(
        explainAttempt,
        reached(
          (view) => checkCertificates(view) ?? checkNameKept(view),
          ran({ by: /kubeadm (config validate|init phase certs)/ }),
        ),
      ),
    },
    {
      id: 'upload',
      text: 'Store the configuration in the cluster, for nodes that join later.',
      hint: 'Another phase does that. Look for it in `kubeadm init --help`, on `cp-1`.',
      ...typed('ssh cp-1 kubeadm init phase upload-config kubeadm --config kubeadm.yaml', 2),
      marks: [],
      check: reached(checkUploaded, ran({ by: /kubeadm init phase upload-config/ })),
    },
    {
      id: 'by-ip',
      text: 'Try the IP address again.',
      hint: 'List the nodes with `--server`.',
      command: BY_IP,
      prints: 'Ready',
      isKeyMoment: true,
      marks: [],
      check: provided(onlyByIp, anyAnswer),
    },
  ],
  done: 'every API server’s certificate includes the load balancer’s IP address.',
};

function checkDownloaded(view: LabView): string | undefined {
  const config = readConfig(view, 'workstation');
  if (/^kind: ClusterConfiguration/m.test(config)) return undefined;
  return config && '`kubeadm.yaml` has to contain only the ConfigMap’s `ClusterConfiguration`.';
}

function checkEdited(view: LabView): string | undefined {
  const config = readConfig(view, 'workstation');
  if (LISTS_IP.test(config)) return undefined;
  const isTried = /certSAN/i.test(config) || config.includes(BALANCER_IP);
  return isTried ? 'It should read `apiServer: {certSANs: [10.0.0.10]}`.' : '';
}

function hasTemplate(view: LabView): boolean {
  return view.file?.('workstation', '/root/node.yaml')?.includes('InitConfiguration') === true;
}

function checkDistributed(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene).map(({ name }) => name);
  if (nodes.every((name) => readConfig(view, name) === '')) return '';
  const lacking = nodes.find(
    (name) =>
      ![BALANCER_IP, `name: ${name}`].every((text) => readConfig(view, name).includes(text)),
  );
  return lacking && `\`${lacking}\` needs a \`kubeadm.yaml\` with the SAN and its own name.`;
}

function checkCertificates(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene);
  const lacking = nodes.filter(({ name }) => !hasSan(view, name, BALANCER_IP));
  if (lacking.length === nodes.length) return '';
  return (
    lacking[0] && `The certificate on \`${lacking[0].name}\` doesn’t include \`${BALANCER_IP}\`.`
  );
}

/** A certificate that's made without the configuration lacks the name that kubeconfigs use. */
function checkNameKept(view: LabView): string | undefined {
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
function explainAttempt(view: LabView): string | undefined {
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

function checkUploaded(view: LabView): string | undefined {
  const stored = readObject<ConfigMap>(view, '/registry/configmaps/kube-system/kubeadm-config');
  return stored?.data?.['ClusterConfiguration']?.includes(BALANCER_IP) ? undefined : '';
}

function onlyByIp({ command }: ProgramRun): string | undefined {
  if (!/--server=\S*\b10\.0\.0\.10\b/.test(command)) {
    return 'That didn’t use the IP address. Add `--server https://10.0.0.10:6443`.';
  }
  return /--(insecure|tls-server)/.test(command)
    ? 'That flag keeps kubectl from checking the address against the certificate. Leave it out.'
    : undefined;
}
