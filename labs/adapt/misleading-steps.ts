/* Sets aside commands that would exit with 0, but do harm or nothing in their context. */
import { operandsOf, type Call } from './calls.ts';
import type { PlannedCommand } from './entry.ts';
import { ETCD_DATA, removesEtcdData } from './etcd-member.ts';
import type { Guesses } from './guesses.ts';
import type { LabHosts } from './lab-hosts.ts';
import { dependsOn, makeManual, quote } from './manual-steps.ts';
import { findLogins, findOutputs } from './operands.ts';
import { findUpgradeStep, NEWEST, type Upgrade } from './upgrade.ts';

const STOP =
  /\bstop\b.*\b(?:etcd|kubelet|k3s|rke2)|\betcd stop|(?:crictl|docker) stop|^mv \S*manifests/;
const RESTORE =
  /\bsnapshot restore\b|^\S*restore\S*\.sh|^(?:tar -?\w*x|rsync ).* \/var\/lib(?:\/etcd)?\/?$/;
const LEAVE = /\bmember remove\b|^kubeadm reset/;
const REJOIN = /\bmember add\b|^kubeadm join|\b(?:re)?start etcd/;
const INSTALL = String.raw`^(?:apt|apt-get|yum|dnf|zypper) .*\b(?:install|upgrade)\b.* `;
const INSTALL_KUBEADM = new RegExp(`${INSTALL}kubeadm`);
const INSTALL_KUBELET = new RegExp(`${INSTALL}kubelet`);
/** Files that the cluster can't do without, and the commands that generate them. */
const CREDENTIALS: readonly (readonly [files: RegExp, generator: RegExp])[] = [
  [/^\/etc\/kubernetes\/pki\b/, /^kubeadm .*\b(?:phase certs|certs renew)|^cfssl|^openssl .*-out /],
  [/^\/etc\/kubernetes\/[^/]*\.conf\}?$/, /^kubeadm (?:.* )?kubeconfig /],
];

/** Call it once the other manual steps and the hosts are chosen. */
export function markMisleadingSteps(
  commands: readonly PlannedCommand[],
  hosts: LabHosts,
  upgrade: Upgrade | undefined,
  guesses: Guesses,
): void {
  for (const [at, command] of commands.entries()) {
    if (command.manual) continue;
    const [before, after] = [commands.slice(0, at), commands.slice(at + 1)];
    const reason =
      checkEtcdData(command, before, after) ??
      checkCredentials(command, after) ??
      (upgrade && checkUpgrade(command, before, upgrade)) ??
      checkCopy(command, hosts) ??
      dependsOn(command.uses);
    if (!makeManual(command, reason, guesses)) continue;
    delete command.on;
    guesses.withdraw(`host:${command.line}`);
  }
}

function runs(pattern: RegExp): (command: PlannedCommand) => boolean {
  return ({ calls }) =>
    calls.some(({ args, program }) => pattern.test([program, ...args].join(' ')));
}

/** The calls, with their paths resolved against the last `cd`. */
function resolveCalls({ calls, uses }: PlannedCommand): Call[] {
  const cd = [...uses.flatMap((one) => one.calls), ...calls].findLast(
    (one) => one.program === 'cd',
  );
  const resolve = (arg: string): string =>
    cd?.args[0] && /^[\w*.{]/.test(arg) ? `${cd.args[0].replace(/\/$/, '')}/${arg}` : arg;
  return calls.map((call) => ({ ...call, args: call.args.map(resolve) }));
}

function wipes(command: PlannedCommand): boolean {
  return resolveCalls(command).some(removesEtcdData);
}

function checkCredentials(
  command: PlannedCommand,
  after: readonly PlannedCommand[],
): string | undefined {
  const removed = resolveCalls(command).flatMap(({ args, program }) => {
    if (program === 'mv') return operandsOf(args).slice(0, -1);
    return program === 'rm' ? operandsOf(args) : [];
  });
  for (const path of removed) {
    const generator = CREDENTIALS.find(([files]) => files.test(path))?.[1];
    if (!generator && !path.endsWith('/.kube/config')) continue;
    const partner = after.find(
      (one) => one.calls.flatMap(findOutputs).includes(path) || (generator && runs(generator)(one)),
    );
    if (partner?.manual)
      return `It removes credentials that only the manual step ${quote(partner)} replaces.`;
  }
  return undefined;
}

function checkEtcdData(
  command: PlannedCommand,
  before: readonly PlannedCommand[],
  after: readonly PlannedCommand[],
): string | undefined {
  if (!wipes(command)) {
    const refills = command.calls
      .flatMap(findOutputs)
      .some((path) => ETCD_DATA.test(path) && !path.endsWith('.db'));
    return refills ? dependsOn([before.findLast(wipes)]) : undefined;
  }
  // What precedes the last start belongs to another procedure.
  const recent = before.slice(before.findLastIndex(runs(/^systemctl start /)) + 1);
  const partner = [
    ...recent.filter(runs(STOP)),
    recent.findLast(runs(LEAVE)),
    after.find(runs(RESTORE)) ?? recent.findLast(runs(RESTORE)) ?? after.find(runs(REJOIN)),
  ].find((one) => one?.manual);
  return (
    partner && `It removes etcd’s data, which isn’t safe without the manual step ${quote(partner)}.`
  );
}

function checkUpgrade(
  command: PlannedCommand,
  before: readonly PlannedCommand[],
  { obstacle }: Upgrade,
): string | undefined {
  const isStep = command.calls.some(findUpgradeStep) || runs(INSTALL_KUBELET)(command);
  if (obstacle) return isStep || runs(INSTALL_KUBEADM)(command) ? obstacle : undefined;
  if (!isStep) return undefined;
  const applies = before.filter(({ calls }) => calls.map(findUpgradeStep).includes('apply'));
  // Several may be alternatives, of which one is enough.
  const missed = [applies, before.filter(runs(INSTALL_KUBEADM))].flatMap((some) =>
    some.every(({ manual }) => manual) ? some : [],
  );
  const reason = dependsOn(missed);
  const version = ` The lab’s package version is \`${NEWEST.slice(1)}-1.1\`.`;
  return reason && reason + (command.filled.includes('kubelet=') ? version : '');
}

function checkCopy({ calls, host }: PlannedCommand, hosts: LabHosts): string | undefined {
  const isToItself = calls.some((call) => {
    if (call.program !== 'scp' || call.remote) return false;
    const ends = findLogins(call).map((login) => hosts.find(login)?.name);
    return ends.length > 0 && ends.every((end) => end === host);
  });
  return isToItself
    ? `Here it would copy from ${host} to itself. Run it from another host.`
    : undefined;
}
