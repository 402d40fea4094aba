/*
 * Replays recordings of the real kubeadm on empty hosts, prints the lines that differ, and reports
 * the share of kubeadm commands and of lines that match.
 */
import { readFileSync } from 'node:fs';
import { defaultSettings } from '../../../labs/cluster/kernel/index.ts';
import { CNI_PATH } from '../../../labs/topology/kubernetes/cni.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';
import { comparableLines, parseRecording, type RecordedCommand } from './recording.ts';

const OLDER = defaultSettings.kubernetes.at(-2)!;
const LATEST_VERSION = defaultSettings.kubernetes.at(-1)!;

/** The files of each group were recorded on the same hosts, one after another. */
const offline = [
  ['version', 'help', 'config', 'errors', 'init-dry-run'],
  ['phases-stacked', 'certs'],
  ['phases-external'],
];
const live = ['init', 'objects', 'token', 'join-errors', 'join', 'certs', 'upgrade', 'reset'].map(
  (name) => `live-${name}`,
);

export function replayKubeadm(folder: string): void {
  const total = { commands: 0, sameCommands: 0, lines: 0, sameLines: 0 };
  for (const files of [...offline, live]) {
    const hosts = new Hosts(folder, files === live);
    for (const file of files) {
      if (file === 'live-upgrade') hosts.installNetwork();
      for (const command of parseRecording(readFileSync(`${folder}/${file}.txt`, 'utf8'))) {
        const got = comparableLines(hosts.replay(command));
        if (!/\bkubeadm [a-z-]/.test(command.line)) continue;
        const wanted = comparableLines(command.output);
        const missing = wanted.filter((line) => !got.includes(line));
        total.commands++;
        total.lines += wanted.length;
        total.sameLines += wanted.length - missing.length;
        if (got.join('\n') === wanted.join('\n')) total.sameCommands++;
        else
          report(
            file,
            command,
            missing,
            got.filter((line) => !wanted.includes(line)),
          );
      }
    }
  }
  process.stdout.write(`matched ${total.sameCommands} of ${total.commands} commands, `);
  process.stdout.write(`${total.sameLines} of ${total.lines} lines\n`);
}

function report(file: string, { line }: RecordedCommand, missing: string[], added: string[]): void {
  const shown = (sign: string, lines: string[]): string[] =>
    lines.slice(0, 8).map((one) => `  ${sign} ${one}\n`);
  process.stdout.write(
    [`${file}: ${line}\n`, ...shown('-', missing), ...shown('+', added)].join(''),
  );
}

/** Empty hosts with the packages and configuration files that the recordings had. */
class Hosts {
  readonly #lab = new LabDriver();
  /** This cluster's CA hash and certificate key, which replace the recorded ones in commands. */
  #hash = '';
  #key = '';

  constructor(folder: string, isLive: boolean) {
    this.#lab.run('! open playground/empty-3-2');
    // The recorded cluster began on an older version than kubeadm, so that it could be upgraded.
    const version = isLive ? OLDER : LATEST_VERSION;
    for (const host of isLive ? ['cp-1', 'cp-2', 'worker-1'] : ['cp-1']) {
      const list = '/etc/apt/sources.list.d/kubernetes.list';
      const minor = (of: string): string => of.replace(/\.\d+$/, '');
      this.#run(host, `sed s/${minor(LATEST_VERSION)}/${minor(OLDER)}/ ${list} > ${list}.list`);
      const packages = `kubeadm kubectl kubelet='${version.slice(1)}-*'`;
      this.#run(host, `apt-get update; apt-get install -y ${packages}; systemctl enable kubelet`);
    }
    for (const name of ['stacked.yaml', 'external.yaml']) {
      const text = readFileSync(`${folder}/${name}`, 'utf8');
      this.#write('cp-1', name, text.replace('v1.34.3', version));
    }
    if (!isLive) {
      this.#run('cp-1', 'systemctl stop containerd; systemctl disable kubelet');
      return;
    }
    this.#run('lb', 'cd /etc/haproxy; cp *.example haproxy.cfg; systemctl restart haproxy');
    this.#run('cp-1', 'export KUBECONFIG=/etc/kubernetes/admin.conf');
  }

  /**
   * Installs the CNI plugin so that nodes turn Ready. The recordings skip this step, because their
   * fake kubelets reported Ready without one.
   */
  installNetwork(): void {
    const copy = 'mkdir -p .kube; scp cp-1:/etc/kubernetes/admin.conf .kube/config';
    this.#run('workstation', `${copy}; kubectl apply -f ${CNI_PATH}; sleep 60`);
  }

  replay({ host, line, output }: RecordedCommand): string {
    if (line === 'cat join.yaml') this.#write('worker-1', 'join.yaml', this.#adapt(output));
    const got = this.#run(host, `${this.#adapt(line)}; echo "[exit $?]"`);
    this.#hash = /sha256:([0-9a-f]{64})/.exec(this.#hash ? '' : got)?.[1] ?? this.#hash;
    this.#key = /Using certificate key:\n(\w+)/.exec(got)?.[1] ?? this.#key;
    // Our load balancer needs time to notice that a node is gone. The recordings had none.
    if (line.includes('reset')) this.#lab.run('! wait 15s');
    return got.replace('[exit 0]', '');
  }

  #adapt(text: string): string {
    return text
      .replace(/e025453c\w{56}/, this.#hash)
      .replace(/(?:0123456789abcdef){4}/, this.#key)
      .replace('v1.36.0', 'v1.38.0')
      .replace('v1.34.9', 'v1.36.9')
      .replace('v1.34.3', LATEST_VERSION);
  }

  #write(host: string, name: string, text: string): void {
    this.#run(host, `echo ${btoa(text)} | base64 -d > ${name}`);
  }

  #run(host: string, line: string): string {
    this.#lab.run(`! on ${host}`);
    const printed = this.#lab.run(`$ ${line}`);
    return printed.filter((one) => !one.startsWith('…')).join('\n');
  }
}
