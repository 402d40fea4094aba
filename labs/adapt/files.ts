/* Follows the files that a runbook reads and writes, and supplies those that it can. */
import type { Call } from './calls.ts';
import type { PlannedCommand, Preparation } from './entry.ts';
import { findPath } from './inventory.ts';
import { etcdOperands, findInputs, findOutputs } from './operands.ts';

/** A code block that holds Kubernetes objects. */
export interface Manifest {
  readonly line: number;
  readonly code: string;
  /** The text above it, which may name its file. */
  readonly prose: string;
  readonly nextBlockLine: number | undefined;
}

interface Supply {
  readonly user: PlannedCommand;
  readonly remote: string | undefined;
  readonly path: string;
  readonly reason: string;
  readonly script: string;
}

/** Only such a path goes into a setup command, where it needs no quoting. */
const PLAIN_PATH = /^\/[\w./-]+$/;

const KERNEL_PATH = /^\/(?:proc|sys)\//;

export class Files {
  /** The manifests that each command reads from files. */
  readonly applied = new Map<PlannedCommand, string>();
  readonly #writers = new Map<string, PlannedCommand>();
  readonly #contents: Map<string, string>;
  readonly #manifests: readonly Manifest[];
  readonly #supplies: Supply[] = [];
  #folder = '/root';
  #previousFolder = '/root';
  #lastCd: PlannedCommand | undefined;

  /** @param given the workstation's files, by absolute path */
  constructor(given: Readonly<Record<string, string>>, manifests: readonly Manifest[]) {
    this.#contents = new Map(Object.entries(given));
    this.#manifests = manifests;
  }

  /** Notes what a call reads and writes. Returns the first file that it needs and can't have. */
  follow(call: Call, command: PlannedCommand): string | undefined {
    const missing =
      findInputs(call).find((name) => !this.#read(name, call, command)) ??
      findOutputs(call).find((name) => KERNEL_PATH.test(name));
    for (const name of findOutputs(call)) {
      const path = this.#resolve(name, command);
      const folder = name.endsWith('/') ? path : parentOf(path);
      if (call.program !== 'mkdir' && !this.#exists(folder, call, command)) {
        this.#supply(command, call, folder, 'The runbook writes to this folder.', 'mkdir -p');
      }
      // Copying into /tmp doesn't create all that the runbook may look for there.
      const isIntoFolder = /^(?:cp|mv)$/.test(call.program) && findPath(path) === 'any';
      const copies = findInputs(call).map((one) => `${path}/${one.replace(/.*\/(?=.)/, '')}`);
      for (const one of isIntoFolder ? copies : [path]) this.#writers.set(one, command);
    }
    if (call.program === 'cd' && missing === undefined && !call.remote) {
      const target = this.#resolve(call.args[0] ?? '~', command);
      const isBack = call.args[0] === '-';
      [this.#folder, this.#previousFolder] = [isBack ? this.#previousFolder : target, this.#folder];
      // Every host's shell starts in /root, so the commands that follow can run anywhere.
      this.#lastCd = isBack && this.#folder === '/root' ? undefined : command;
    }
    return missing;
  }

  /** Call it once the hosts are chosen. */
  listPreparations(): Preparation[] {
    const placed = this.#supplies.flatMap((supply) => {
      const { remote, user } = supply;
      const hosts = remote ? [remote] : (user.hosts ?? [user.host ?? 'workstation']);
      return hosts.map((host) => ({ ...supply, host }));
    });
    return placed.flatMap(({ host, path, reason, script, user }) => {
      if (user.manual || user.line === 0 || !/^\w[\w@.-]*$/.test(host)) return [];
      const [first, ...body] = script.split(/(?= <<)/);
      const command = host === 'workstation' ? script : `ssh ${host} '${first}'${body.join('')}`;
      return { line: user.line, subject: `${path} on ${host}`, reason, commands: [command] };
    });
  }

  #read(name: string, call: Call, command: PlannedCommand): boolean {
    const path = this.#resolve(name, command);
    const makeFolder = findPath(parentOf(path)) ? '' : `mkdir -p ${parentOf(path)} && `;
    if (this.#exists(path, call, command)) {
      const text = this.#contents.get(path);
      if (text !== undefined) this.applied.set(command, text);
      return true;
    }
    if (etcdOperands(call)[2] === name) {
      const reason = 'The runbook expects an etcd snapshot there.';
      return this.#supply(command, call, path, reason, `${makeFolder}etcdctl snapshot save`);
    }
    const manifest = call.program.startsWith('kube')
      ? this.#findManifest(path, command)
      : undefined;
    if (manifest === undefined || /^\s*MANIFEST\s*$/m.test(manifest.code)) return false;
    this.applied.set(command, manifest.code);
    const reason = `The manifest on line ${manifest.line} seems to be this file.`;
    const input = ` <<'MANIFEST'\n${manifest.code}\nMANIFEST`;
    return this.#supply(command, call, path, reason, `${makeFolder}cat >`, input);
  }

  #findManifest(path: string, { blockLine }: PlannedCommand): Manifest | undefined {
    const name = path.replace(/.*\//, '');
    if (!/\.ya?ml$/.test(name)) return undefined;
    return (
      this.#manifests.find(({ code, prose }) => (prose + code).includes(name)) ??
      this.#manifests.find(({ nextBlockLine }) => nextBlockLine === blockLine)
    );
  }

  #supply(
    user: PlannedCommand,
    { remote }: Call,
    path: string,
    reason: string,
    action: string,
    input = '',
  ): boolean {
    if (!PLAIN_PATH.test(path) || KERNEL_PATH.test(path)) return false;
    this.#supplies.push({ user, remote, path, reason, script: `${action} ${path}${input}` });
    return true;
  }

  #exists(path: string, { remote }: Call, command: PlannedCommand): boolean {
    // Only the start of a glob or a generated name is known.
    const known = path.replace(/[*?{$].*/, '');
    const start = known === path ? `${path}/` : known;
    const isStandard = findPath(known === path ? path : parentOf(known)) !== undefined;
    const writers = [...this.#writers].flatMap(([written, writer]) => {
      const isInside = path.startsWith(`${written}/`.replace(/\*.*|\/(?=\/$)/, ''));
      return isInside || `${written}/`.startsWith(start) ? writer : [];
    });
    const writer = writers.findLast(({ manual }) => !manual) ?? writers.at(-1);
    // ssh reads the file on its own target, so it needn't run where the file was written.
    if (writer && (!remote || writer.manual) && findPath(path) === undefined)
      command.uses.push(writer);
    const isGiven = [...this.#contents.keys()].some((one) => `${one}/`.startsWith(start));
    return isStandard || isGiven || writer !== undefined;
  }

  #resolve(name: string, command: PlannedCommand): string {
    const isRelative = !/^[~/]/.test(name);
    if (isRelative && this.#lastCd) command.uses.push(this.#lastCd);
    const path = isRelative ? `${this.#folder}/${name}` : name.replace(/^~/, '/root');
    const parts: string[] = [];
    for (const part of path.split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return `/${parts.join('/')}`;
  }
}

function parentOf(path: string): string {
  return path.replace(/\/[^/]*$/, '') || '/';
}
