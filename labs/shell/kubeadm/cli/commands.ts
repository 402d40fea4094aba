import { tokenCommand } from '../commands/token.ts';
import type { Command } from './command.ts';

export const rootCommand: Command = {
  name: 'kubeadm',
  short: 'kubeadm: easily bootstrap a secure Kubernetes cluster',
  commands: [tokenCommand],
};
