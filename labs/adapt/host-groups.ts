/* Finds the commands that a runbook wants on every host with some role. */
import type { PlannedCommand } from './entry.ts';
import type { Guess } from './guesses.ts';
import { guessPlace, type LabHosts } from './lab-hosts.ts';

const GROUPS = [
  { place: 'control-plane', value: 'control-plane', label: 'Every control plane node' },
  { place: 'etcd', value: 'etcd', label: 'Every etcd member' },
  { place: 'worker', value: 'worker', label: 'Every worker' },
  { place: 'node', value: 'control-plane,worker', label: 'Every node' },
] as const;
const EVERY = new RegExp(
  String.raw`(?:\bon |\()((?:each|every|all) (?:of )?(?:the |your )?(?:three |\d )?` +
    String.raw`(control[ -]?plane|master|worker|etcd|node)s?\b(?: (?:node|member|host)s?)?)`,
);
const EXCEPTION = /\b(?:not|never|except|only|don[’']t|one (?:\w+ )?at a time|one by one)\b/i;
/** Repeating these without the steps around them would take every host down at once. */
const DISRUPTIVE =
  /\b(?:stop\w*|mv|rm\w*|\w*kill\w*|reboot|shutdown|poweroff|reset|restore|join|init|upgrade)\b/;

/** The groups that `on` can name in this cluster. */
export function listHostGroups({ machines }: LabHosts): Guess['options'] {
  const hasWorkers = machines.some(({ isSpare, role }) => role === 'worker' && !isSpare);
  return GROUPS.flatMap(({ label, value }) =>
    hasWorkers || !value.includes('worker') ? { label, value } : [],
  );
}

/** Sets `hosts`. Call it once the cluster's size is chosen. */
export function expandHostGroups(
  commands: readonly PlannedCommand[],
  hosts: LabHosts,
  exists: (host: string) => boolean,
): void {
  for (const command of commands) {
    if (command.on === undefined || hosts.find(command.on)) continue;
    const machines = command.on.split(',').flatMap((role) => hosts.at(guessPlace(role)!));
    command.hosts = machines.map(({ name }) => name).filter(exists);
  }
}

/**
 * @param related the commands of its block, and those that share their variables or files
 * @param fits whether the command can run on a host
 * @returns no `on` if the text asks for every host, but only the author can tell if that's safe
 */
export function guessHostGroup(
  command: PlannedCommand,
  related: readonly PlannedCommand[],
  hosts: LabHosts,
  fits: (host: string) => boolean,
): { on?: string; reason: string } | undefined {
  const { context, promptHost, shell } = command;
  // Only the nearest sentence and heading are sure to be about this command.
  const sentence = context[0]?.split(/\n\n|(?<=\.)\s+(?=[A-Z])/).at(-1);
  const heading = /\bon\b/i.test(sentence ?? '') ? '' : context.find((one) => one.startsWith('#'));
  const text = [sentence, heading].join(' ').replaceAll(/[`*]/g, '').replaceAll(/\s+/g, ' ');
  const [, phrase, role = ''] = EVERY.exec(text.toLowerCase()) ?? [];
  if (phrase === undefined || promptHost !== undefined || shell) return undefined;
  const place = role === 'worker' ? 'worker' : guessPlace(role);
  const { value } = GROUPS.find((one) => one.place === place)!;
  const namesHost = ({ filled }: PlannedCommand): boolean =>
    filled.split(/[^\w.-]+/).some((word) => hosts.find(word));
  const canRepeat =
    !EXCEPTION.test(text) &&
    listHostGroups(hosts).some((one) => one.value === value) &&
    fits(hosts.at(guessPlace(role)!)[0]!.name) &&
    related.every(
      (one) =>
        one.blockLine === command.blockLine && !namesHost(one) && !DISRUPTIVE.test(one.filled),
    );
  const reason = `The text above it says “${phrase}”`;
  return canRepeat
    ? { on: value, reason: `${reason}.` }
    : { reason: `${reason}, but it may not be safe to repeat as written, so it runs on one.` };
}
