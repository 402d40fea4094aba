/* Gives a runbook that upgrades Kubernetes an older cluster, and the newer packages. */
import { defaultSettings } from '../cluster/kernel/index.ts';
import { findCalls, type Call } from './calls.ts';
import type { Entry, PlannedCommand, Preparation } from './entry.ts';
import type { Guesses } from './guesses.ts';

export const NEWEST: string = defaultSettings.kubernetes.at(-1)!;
const NEWEST_MINOR: string = NEWEST.replace(/\.\d+$/, '');
const PREVIOUS_MINOR = defaultSettings.kubernetes.at(-2)!.replace(/\.\d+$/, '');
const SOURCES = '/etc/apt/sources.list.d/kubernetes.list';

export interface Upgrade {
  readonly line: number;
  /** The `version` to add to the cluster's settings. */
  readonly version?: string;
  /** Why the lab can't do it. */
  readonly obstacle?: string;
}

export function findUpgradeStep({ args, program }: Call): string | undefined {
  const step = /^upgrade (apply|node)\b(?! phase|.*--help)/.exec(args.join(' '))?.[1];
  return program === 'kubeadm' ? step : undefined;
}

/** @param fixedVersion the cluster's version, unless the adapter may choose it */
export function planUpgrade(
  entries: readonly Entry[],
  fixedVersion: string | undefined,
  guesses: Guesses,
): Upgrade | undefined {
  const find = (step: string): Entry | undefined =>
    entries.find(
      ({ isMarked, text }) => !isMarked && findCalls(text).map(findUpgradeStep).includes(step),
    );
  const apply = find('apply');
  const line = (apply ?? find('node'))?.line;
  if (line === undefined) return undefined;
  if (fixedVersion !== undefined && fixedVersion !== NEWEST) return { line };
  const reason = `The runbook upgrades the cluster, and the lab’s newest version is ${NEWEST}.`;
  const guess = {
    id: 'version',
    line,
    subject: 'Kubernetes version',
    reason,
    kind: 'setup',
  } as const;
  // Without `apply`, the nodes would get ahead of the control plane.
  const isOlder =
    apply &&
    !fixedVersion &&
    guesses.confirm(guess, `Start at ${PREVIOUS_MINOR}`, `Start at ${NEWEST_MINOR}`);
  if (isOlder) return { line, version: PREVIOUS_MINOR };
  const obstacle = `There is nothing to upgrade: the lab already runs its newest, ${NEWEST}.`;
  return { line, obstacle };
}

/** @param commands the manual steps too, since the reader runs those on the same cluster */
export function prepareUpgrade(
  upgrade: Upgrade | undefined,
  commands: readonly PlannedCommand[],
): Preparation[] {
  if (upgrade === undefined || upgrade.obstacle) return [];
  const onNodes = (subject: string, reason: string, script: string): Preparation => {
    const nodes = "$(kubectl get nodes -o jsonpath='{.items[*].metadata.name}')";
    const loop = `for node in ${nodes}; do ssh $node '${script}'; done`;
    return { line: upgrade.line, subject, reason, commands: [loop] };
  };
  const repository = onNodes(
    `the ${NEWEST_MINOR} apt repository`,
    'Each minor version has its own, and the runbook doesn’t switch to this one.',
    `sed -i s/${PREVIOUS_MINOR}/${NEWEST_MINOR}/ ${SOURCES} && apt-get update`,
  );
  const holds = onNodes(
    'apt-mark unhold',
    'The lab’s packages are on hold, which the runbook doesn’t expect.',
    'apt-mark unhold kubeadm kubelet kubectl',
  );
  const switches = commands.some(
    ({ filled, manual }) => !manual && filled.includes(SOURCES) && filled.includes(NEWEST_MINOR),
  );
  const expectsHolds = commands.some(({ filled }) => /\bunhold\b|-change-held-/.test(filled));
  return [...(switches ? [] : [repository]), ...(expectsHolds ? [] : [holds])];
}
