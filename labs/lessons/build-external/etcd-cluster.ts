/* The steps on the etcd hosts. */
import { decodeCertificates, isValidFor } from '../../cluster/api/index.ts';
import type { EtcdSnapshot, MachineSnapshot, Scene } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { Check, LabView } from '../kit/definition/lesson.ts';
import { matches, ran } from '../kit/checks/programs.ts';
import { findJoinObstacle } from '../kit/checks/rejoin.ts';
import { addressOf, MEMBERS } from './files.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const MEMBER_LIST = /etcdctl member list\b/;
/** Hosts start out empty, and the checks say what each one lacks. */
export const breaks = /./;

const issued = (member: string): Task =>
  optional(ranOnce((one) => ran(one, new RegExp(`kubeadm .*certs etcd-server.*${member}\\.yaml`))));
const hasManifest = (view: LabView, host: string): boolean =>
  view.file?.(host, manifestPath('etcd')) !== undefined;

export const kubelets: Checklist = {
  breaks,
  tasks: [
    optional(ranOnce(({ command }) => command.includes('20-etcd-service-manager'))),
    { check: untilFormed(checkKubelets) },
  ],
};

export const certificates: Checklist = {
  breaks,
  tasks: [
    optional(holds((view) => view.file?.('etcd-1', `${PKI}/ca.key`) !== undefined)),
    issued('etcd-2'),
    issued('etcd-3'),
    { check: untilFormed(checkCertificates) },
  ],
};

export const members: Checklist = {
  breaks,
  tasks: [
    optional(holds((view) => hasManifest(view, 'etcd-1'))),
    optional(
      ranOnce(
        (one) => matches(one, /etcdctl endpoint /) && MEMBERS.some((host) => host === one.machine),
      ),
    ),
    {
      check: untilFormed(checkMembers),
      isWaiting: (_, view) => MEMBERS.every((host) => hasManifest(view, host)),
    },
  ],
};

export const reset: Checklist = {
  breaks,
  tasks: [optional(holds(({ scene }) => isWiped(scene))), { check: checkReset }],
};

export const yourTurn: Checklist = { breaks, tasks: [{ check: checkReplaced }] };

function isWiped(scene: Scene): boolean {
  return hostOf(scene, 'etcd-3').isEmpty === true && memberOn(scene, 'etcd-1') !== undefined;
}

/**
 * Makes a check pass for good once the etcd cluster has formed, since a later step wipes etcd-3.
 */
function untilFormed(check: Check): Check {
  return (view) =>
    view.programs.some(({ scene }) => isOneCluster(scene)) ? undefined : check(view);
}

function checkKubelets({ scene }: LabView): string | undefined {
  const failing = MEMBERS.find((host) => !hasKubelet(hostOf(scene, host)));
  if (!MEMBERS.some((host) => hasKubelet(hostOf(scene, host)))) return '';
  return failing && `The kubelet on \`${failing}\` isn’t running.`;
}

export function checkCertificates(view: LabView): string | undefined {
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

function checkMembers({ scene }: LabView): string | undefined {
  const missing = MEMBERS.find((host) => !memberOn(scene, host));
  if (missing) return `etcd isn’t running on \`${missing}\`.`;
  return isOneCluster(scene) ? undefined : 'The three members haven’t formed one cluster.';
}

function checkReset({ scene, programs }: LabView): string | undefined {
  // Search the command history rather than the current state. A replay runs the checks only when it
  // ends, and by then `etcd-3` may have rejoined.
  const built = programs.findIndex(
    ({ scene: at }) => memberOn(at, 'etcd-3') && countServing(at, 'kube-apiserver') > 0,
  );
  const isListed = programs
    .slice(built + 1)
    .some((program) => isWiped(program.scene) && ran(program, MEMBER_LIST));
  if (isListed && (built >= 0 || isWiped(scene))) return undefined;
  return '';
}

function checkReplaced(view: LabView): string | undefined {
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
