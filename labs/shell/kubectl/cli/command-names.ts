import type { Command } from './command.ts';

/** Real kubectl subcommands that the lab doesn't implement. */
export const unsupportedCommands: readonly (readonly [name: string, alias?: string])[] = [
  ['apply edit-last-applied'],
  ['apply set-last-applied'],
  ['auth reconcile'],
  ['config set'],
  ['set subject'],
];

/** True for a real kubectl subcommand that the lab doesn't implement. */
export function isUnsupported(name: string): boolean {
  return unsupportedCommands.some((names) => names.includes(name));
}

/**
 * Resolves a parent command's name or alias to its full name. For example, `create svc` becomes
 * `create service`.
 */
export function findParent(commands: readonly Command[], words: string): string | undefined {
  const child = commands.find(({ aliases = [], name }) =>
    [name, ...aliases].some((one) => one.startsWith(`${words} `)),
  );
  return child?.name.split(' ', words.split(' ').length).join(' ');
}
