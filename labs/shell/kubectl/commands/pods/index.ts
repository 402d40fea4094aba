/**
 * The commands that connect to a pod: `kubectl logs`, `exec`, `attach`, `cp` and `port-forward`.
 *
 * None of them connects to the pod or its node directly. Each calls the API server, which proxies
 * the stream to the kubelet. Given a Deployment or a Service, `choose-pod.ts` picks one pod, which
 * is used for the rest of the command. `stream-session.ts` is the client side of a container's
 * terminal session, and `run-attached.ts` implements `kubectl run -it`.
 *
 * Source: kubectl pkg/cmd/{logs,exec,portforward}; client-go tools/{remotecommand,portforward}
 */
import type { Command } from '../../cli/command.ts';
import { attach, attachFlags } from './attach.ts';
import { copy, copyFlags } from './cp.ts';
import { exec, execFlags } from './exec.ts';
import { logs, logsFlags } from './logs.ts';
import { portForward, portForwardFlags } from './port-forward.ts';

export const podCommands: readonly Command[] = [
  { name: 'attach', flags: attachFlags, run: attach },
  { name: 'cp', flags: copyFlags, run: copy },
  { name: 'exec', flags: execFlags, run: exec },
  { name: 'logs', flags: logsFlags, run: logs },
  { name: 'port-forward', flags: portForwardFlags, run: portForward },
];
