import { apply, applyFlags } from '../commands/apply/apply.ts';
import type { Command } from './command.ts';
import { clusterRoleBindingFlags, createClusterRoleBinding } from '../commands/create/binding.ts';
import { get, getFlags } from '../commands/get/get.ts';
import { label, labelFlags } from '../commands/label.ts';
import { viewLastApplied, viewLastAppliedFlags } from '../commands/apply/view-last-applied.ts';

/**
 * The commands that the browser downloads up front: `get`, and those needed to set up every
 * cluster. When adding a command, add its subcommands too, or their names will be parsed as its
 * arguments.
 */
export const bootCommands: readonly Command[] = [
  { name: 'apply', flags: applyFlags, run: apply },
  { name: 'apply view-last-applied', flags: viewLastAppliedFlags, run: viewLastApplied },
  {
    name: 'create clusterrolebinding',
    flags: clusterRoleBindingFlags,
    run: createClusterRoleBinding,
  },
  { name: 'get', flags: getFlags, run: get },
  { name: 'label', flags: labelFlags, run: label },
];
