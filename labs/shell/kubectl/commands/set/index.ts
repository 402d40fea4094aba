/**
 * `kubectl set`: changes one setting of an existing object, without a manifest.
 *
 * `containers.ts` fetches the objects and sends the patches. Each subcommand has its own file.
 *
 * Not modelled: `set subject`, `--resolve` and `--local`.
 *
 * Source: kubectl pkg/cmd/set
 */
import type { Command } from '../../cli/command.ts';
import { make } from '../../cli/flags.ts';
import { recordFlag } from '../../objects/record.ts';
import { commonFlags, containersFlag } from './containers.ts';
import { envFlags, setEnv } from './env.ts';
import { setImage } from './image.ts';
import { setResources } from './resources.ts';
import { setSelector } from './selector.ts';
import { setServiceAccount } from './service-account.ts';

const flagsWithoutSelector = [...commonFlags.filter(({ name }) => name !== 'selector'), recordFlag];

export const setCommands: readonly Command[] = [
  { name: 'set env', flags: envFlags, run: setEnv },
  { name: 'set image', flags: [...commonFlags, recordFlag], run: setImage },
  {
    name: 'set resources',
    flags: [...commonFlags, containersFlag, recordFlag, make.text('limits'), make.text('requests')],
    run: setResources,
  },
  { name: 'set selector', flags: flagsWithoutSelector, run: setSelector },
  {
    name: 'set serviceaccount',
    aliases: ['set sa'],
    flags: flagsWithoutSelector,
    run: setServiceAccount,
  },
];
