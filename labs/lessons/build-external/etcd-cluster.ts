/* The checks for the steps on the etcd hosts. */
import { decodeCertificates, isValidFor } from '../../cluster/api/index.ts';
import type { EtcdSnapshot, MachineSnapshot, Scene } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { findJoinObstacle } from '../kit/checks/rejoin.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  anyOf,
  output,
  ran,
  reached,
  waiting,
  type Miss,
  type RunCheck,
} from '../kit/tasks/index.ts';
import { addressOf, MEMBERS } from './files.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const DROP_IN = '/etc/systemd/system/kubelet.service.d/20-etcd-service-manager.conf';

const manifestOn = (view: LabView, host: string): string | undefined =>
  view.file?.(host, manifestPath('etcd'));

const scenesOf = ({ programs, scene }: LabView): Scene[] => [
  ...programs.map((one) => one.scene),
  scene,
];

export const hasDropIns = (view: LabView): boolean =>
  MEMBERS.every((host) => view.file?.(host, DROP_IN));

/** Two are enough, since the last steps wipe `etcd-3`. */
export const hasMembers = (view: LabView): boolean =>
  MEMBERS.filter((host) => manifestOn(view, host)).length >= 2;

export const hasCertificates = (view: LabView): boolean =>
  hasMembers(view) || MEMBERS.every((host) => !findCertificateProblem(view, host));

export const hasFormed = (view: LabView): boolean => scenesOf(view).some(isOneCluster);

/** `etcd-3` is also empty before the cluster has formed. */
export function wasWiped(view: LabView): boolean {
  const scenes = scenesOf(view);
  const formed = scenes.findIndex(isOneCluster);
  return formed !== -1 && scenes.slice(formed).some((one) => hostOf(one, 'etcd-3').isEmpty);
}

export const readsDropIn = anyOf(
  output({
    by: /(cat|tail|head|grep|sed|awk) /,
    about: [/20-etcd-service-manager/, 'That’s another file. Read the one that the task names.'],
    what: 'how it starts the kubelet',
    shows: /ExecStart/,
  }),
  ran({ by: /(less|more|vim?|view|nano) .*20-etcd-service-manager/ }),
);

export function issued(member: string): RunCheck {
  return ran({
    by: /kubeadm init phase certs /,
    on: 'etcd-1',
    about: [
      new RegExp(`etcd-server .*${member}\\.yaml`),
      `Run the phase \`etcd-server\` with \`--config ${member}.yaml\`.`,
    ],
  });
}

export const hasAuthority = reached(
  (view) => (view.file?.('etcd-1', `${PKI}/ca.key`) ? undefined : ''),
  ran({
    by: /kubeadm init phase certs /,
    on: 'etcd-1',
    about: [/etcd-ca/, 'That’s another phase. etcd’s CA is `etcd-ca`.'],
  }),
);

export const firstMember = reached(
  (view) => (manifestOn(view, 'etcd-1') ? findWrongManifest(view, 'etcd-1') : ''),
  ran({ by: /kubeadm init phase etcd /, on: 'etcd-1' }),
);

export function checkKubelets(view: LabView): string | undefined {
  if (hasFormed(view)) return undefined;
  const lacking = MEMBERS.filter((host) => !view.file?.(host, DROP_IN));
  if (lacking.length === MEMBERS.length) return '';
  if (lacking[0]) return `\`${lacking[0]}\` doesn’t have the drop-in in \`kubelet.service.d\` yet.`;
  const failing = MEMBERS.find((host) => !hasKubelet(hostOf(view.scene, host)));
  return failing && `The kubelet on \`${failing}\` isn’t running. Reload systemd, and restart it.`;
}

export function checkCertificates(view: LabView): string | undefined {
  if (hasFormed(view)) return undefined;
  if (!MEMBERS.some((host) => view.file?.(host, `${PKI}/ca.key`))) return 'There’s no etcd CA.';
  const problem = MEMBERS.map((host) => findCertificateProblem(view, host)).find(Boolean);
  return problem ?? findCopiedKey(view);
}

function findCertificateProblem(view: LabView, host: string): string | undefined {
  const read = (from: string, name: string) =>
    decodeCertificates(view.file?.(from, `${PKI}/${name}.crt`) ?? '')[0];
  const authority = read('etcd-1', 'ca')?.keyId;
  for (const name of ['server', 'peer']) {
    const certificate = read(host, name);
    const file = `\`${name}.crt\``;
    if (!certificate || !view.file?.(host, `${PKI}/${name}.key`)) {
      return `\`${host}\` doesn’t have its certificates.`;
    }
    if (!isValidFor(certificate, addressOf(host))) {
      return `The ${file} on \`${host}\` isn’t valid for that host’s IP address.`;
    }
    if (certificate.authorityKeyId !== authority || read(host, 'ca')?.keyId !== authority) {
      return `\`${host}\` doesn’t use the same CA as \`etcd-1\`.`;
    }
  }
  return undefined;
}

function findCopiedKey(view: LabView): string | undefined {
  const [, second] = MEMBERS.filter((host) => view.file?.(host, `${PKI}/ca.key`));
  return second && `\`${second}\` has a copy of \`ca.key\`, which it doesn’t need. Delete it.`;
}

function findWrongManifest(view: LabView, host: string): string | undefined {
  const manifest = manifestOn(view, host);
  const flags = [`--name=${host}`, ...MEMBERS.map((one) => `https://${addressOf(one)}:2380`)];
  if (manifest === undefined || flags.every((flag) => manifest.includes(flag))) return undefined;
  return (
    `The manifest on \`${host}\` isn’t from \`${host}.yaml\`. Delete it and \`/var/lib/etcd\`, ` +
    'then run the phase with that file.'
  );
}

export function checkMembers(view: LabView): string | Miss | undefined {
  if (hasFormed(view)) return undefined;
  const wrong = MEMBERS.map((host) => findWrongManifest(view, host)).find(Boolean);
  if (wrong) return wrong;
  const lacking = MEMBERS.filter((host) => !manifestOn(view, host));
  if (lacking[0]) return lacking.length > 1 ? '' : `\`${lacking[0]}\` has no etcd manifest yet.`;
  const missing = MEMBERS.find((host) => !memberOn(view.scene, host));
  return waiting(
    missing
      ? `etcd isn’t running on \`${missing}\`.`
      : 'The three members haven’t formed one cluster.',
  );
}

export function checkReplaced(view: LabView): string | undefined {
  const { programs, scene } = view;
  if (isOneCluster(scene)) return findCopiedKey(view);
  const old = programs.map((one) => memberOn(one.scene, 'etcd-3')).find(Boolean)?.memberId;
  if (view.members?.().some(({ ID, name }) => ID === old && name !== '')) {
    return 'etcd’s member list still has the old member of `etcd-3`, whose data is gone.';
  }
  return (
    findCertificateProblem(view, 'etcd-3') ??
    findJoinObstacle(view, 'etcd-3') ??
    'etcd is running on `etcd-3`, but the three hosts aren’t one cluster of three voters.'
  );
}

export function hostOf({ machines }: Scene, name: string): MachineSnapshot {
  return machines.find((machine) => machine.name === name)!;
}

function hasKubelet({ units }: MachineSnapshot): boolean {
  return units.some(({ name, state }) => name === 'kubelet' && state === 'active');
}

function memberOn(scene: Scene, host: string): EtcdSnapshot | undefined {
  return hostOf(scene, host).pods.find(({ name, isFrozen }) => name === 'etcd' && !isFrozen)?.etcd;
}

function isOneCluster(scene: Scene): boolean {
  const members = MEMBERS.map((host) => memberOn(scene, host));
  const ids = String(members.map((member) => member?.memberId).sort());
  return members.every((member) => member?.leaderId && String(member.voters.toSorted()) === ids);
}
