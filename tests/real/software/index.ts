/* Assembles the hosts' software from Debian and conda-forge. Only this uses the network. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { BUILD, ROOT } from '../state.ts';
import { publishStandIns } from './stand-ins.ts';

/** The newest that conda-forge has, and the minor version before it, for upgrades. */
export const KUBERNETES = { latest: '1.34.3', previous: '1.33.4' } as const;

const FOLDER = import.meta.dirname;
const STAGES = [
  ['packages.sh', 'Downloading the packages, which takes a few minutes the first time'],
  ['root.sh', 'Configuring the hosts’ root filesystem'],
  ['images.sh', 'Making the container images'],
] as const;

/** Runs the stages whose input has changed. */
export function buildSoftware(): void {
  const versions = Object.values(KUBERNETES);
  const hash = createHash('sha256').update(versions.join());
  for (const [script, description] of STAGES) {
    const inputs = [`${FOLDER}/${script}`, ...(script === 'root.sh' ? listFiles() : [])];
    for (const file of inputs) hash.update(readFileSync(file));
    const [path, stamp] = [`${BUILD}/${script}.done`, hash.copy().digest('hex')];
    if (existsSync(path) && readFileSync(path, 'utf8') === stamp) continue;
    console.log(`${description}…`);
    const args = [`${FOLDER}/${script}`, BUILD, ...versions];
    const { status } = spawnSync('bash', args, { stdio: ['ignore', 'ignore', 'inherit'] });
    if (status !== 0) throw new Error(`tests/real/software/${script} failed.`);
    writeFileSync(path, stamp);
  }
  publishStandIns();
}

/** Changes whenever the software is built again. */
export function readBuildId(): string {
  const key = readFileSync(`${ROOT}/root/.ssh/id_ed25519.pub`, 'utf8');
  return key + readFileSync(`${BUILD}/images.sh.done`, 'utf8');
}

/** Asks the programs themselves. */
export function readVersions(): Record<string, string> {
  const ask = (...command: string[]): string =>
    /\d+\.\d+\.\d+/.exec(execFileSync(command[0]!, command.slice(1), { encoding: 'utf8' }))![0];
  return {
    Kubernetes: ask(`${BUILD}/kubernetes/${KUBERNETES.latest}/bin/kubelet`, '--version'),
    etcd: ask('chroot', ROOT, 'etcd', '--version'),
    containerd: ask('chroot', ROOT, 'containerd', '--version'),
    HAProxy: ask('chroot', ROOT, '/usr/sbin/haproxy', '-v'),
    CoreDNS: ask(`${BUILD}/coredns/bin/coredns`, '-version'),
  };
}

function listFiles(): string[] {
  return readdirSync(`${FOLDER}/files`, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => `${parentPath}/${name}`)
    .toSorted();
}
