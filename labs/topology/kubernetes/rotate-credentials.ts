/*
 * Writes the credentials that kubelets would have renewed during a calendar jump. They can't ask
 * the API server afterwards, because by then the old ones have expired.
 *
 * Renewal needs a running kubelet and a ready API server, and stops on the day that the last API
 * server's certificate expires. Partitions, RBAC and the signer's state aren't considered.
 */
import {
  decodeCertificates,
  decodeKey,
  encodeCertificate,
  encodeKey,
  type Certificate,
} from '../../cluster/api/index.ts';
import type { ApiServerView } from '../../cluster/apiserver/apiserver.ts';
import type { Claims } from '../../cluster/apiserver/authentication/tokens.ts';
import { EPOCH_SECONDS, SECOND, type Process } from '../../cluster/kernel/index.ts';
import { currentPemPath, rotationDeadline } from '../../cluster/kubelet/api-access.ts';
import { datedPemPath } from '../../cluster/kubelet/certificates/store.ts';
import { baseName, type FileSystem, type Machine } from '../../cluster/machine/index.ts';
import { checkSignature, decodeJwt, signJwt } from '../../cluster/net/tls/jwt.ts';
import { PKI_DIR } from '../../shell/kubeadm/config/defaults.ts';

const KUBELET_DIR = '/var/lib/kubelet';

/**
 * The part of a calendar jump during which the control plane would have worked, in Unix seconds.
 */
interface Gap {
  readonly from: number;
  readonly until: number;
  /** The disk of the control plane node that would have lasted longest. */
  readonly controlPlane: FileSystem;
}

/** `fromUs` and `toUs` are the wall clock before and after the jump. */
export function rotateCredentials(
  machines: readonly Machine[],
  fromUs: number,
  toUs: number,
): void {
  const gap = findGap(machines, secondsOf(fromUs), secondsOf(toUs));
  if (gap === undefined) return;
  for (const machine of machines) {
    const kubelet = findRunning(machine, 'kubelet');
    if (kubelet === undefined) continue;
    for (const path of [...rotateCertificate(machine, gap), ...refreshTokens(machine.files, gap)]) {
      kubelet.go(machine.files.sync(path));
    }
  }
}

function secondsOf(wallUs: number): number {
  return EPOCH_SECONDS + Math.floor(wallUs / SECOND);
}

function findRunning({ processes }: Machine, name: string): Process | undefined {
  return [...processes.values()].find(
    ({ argv, state }) => state === 'running' && baseName(argv[0] ?? '') === name,
  );
}

function findGap(machines: readonly Machine[], from: number, to: number): Gap | undefined {
  const gaps = machines.flatMap((machine): Gap[] => {
    const view = findRunning(machine, 'kube-apiserver')?.readView() as ApiServerView | undefined;
    if (view?.isReady !== true || view.certificateExpiry <= from) return [];
    return [{ from, until: Math.min(to, view.certificateExpiry), controlPlane: machine.files }];
  });
  return gaps.sort((a, b) => b.until - a.until)[0];
}

/** Yields the path of each new file. */
function* rotateCertificate({ files, kernel, name }: Machine, gap: Gap): Generator<string> {
  if (!/^rotateCertificates: true$/m.test(files.read(`${KUBELET_DIR}/config.yaml`) ?? '')) return;
  const certDir = `${KUBELET_DIR}/pki`;
  const [ca] = decodeCertificates(gap.controlPlane.read(`${PKI_DIR}/ca.crt`) ?? '');
  const [first] = decodeCertificates(files.read(currentPemPath(certDir)) ?? '');
  if (!ca || first?.authorityKeyId !== ca.keyId || first.notAfter < gap.from) return;
  let current: Certificate = first;
  while (current.notAfter < ca.notAfter && rotationDeadline(current) <= gap.until) {
    const notBefore = Math.max(gap.from, rotationDeadline(current));
    const notAfter = Math.min(ca.notAfter, notBefore + first.notAfter - first.notBefore);
    const random = kernel.random.fork(`${name}/rotated certificate/${notBefore}`);
    current = { ...current, serial: random.hex(16), keyId: random.hex(16), notBefore, notAfter };
    const path = datedPemPath(certDir, (notBefore - EPOCH_SECONDS) * SECOND);
    const pem = encodeCertificate(current) + encodeKey({ keyId: current.keyId });
    if (files.write(path, pem, 0o600)) return;
    files.remove(currentPemPath(certDir));
    files.link(currentPemPath(certDir), path);
    yield path;
  }
}

/** Reissues the service account tokens in the pods' projected volumes, and yields their paths. */
function* refreshTokens(files: FileSystem, { controlPlane, until }: Gap): Generator<string> {
  const key = decodeKey(controlPlane.read(`${PKI_DIR}/sa.key`) ?? '');
  if (key === undefined) return;
  const within = (folder: string): string[] =>
    (files.list(folder) ?? []).map((name) => `${folder}/${name}`);
  const volumes = within(`${KUBELET_DIR}/pods`).flatMap((pod) =>
    within(`${pod}/volumes/kubernetes.io~projected`),
  );
  for (const path of volumes.flatMap(within)) {
    const token = files.read(path) ?? '';
    const claims = decodeJwt(token) as Claims | undefined;
    if (!claims?.['kubernetes.io']?.pod || checkSignature(token, [key.keyId])) continue;
    const dates = { exp: until + claims.exp - claims.iat, iat: until, nbf: until };
    if (!files.write(path, signJwt({ ...claims, ...dates }, key.keyId))) yield path;
  }
}
