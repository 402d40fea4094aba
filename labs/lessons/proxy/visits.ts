/**
 * Finds the requests to the `shop` Service in the command history, and works out from the `kill`
 * commands whether the client node's kube-proxy was frozen at the time.
 */
import { visitedWorkers } from '../checks.ts';
import type { CommandRecord } from '../lesson.ts';

/** A `curl` from a worker. Only nodes have the Service's iptables rules. */
export interface Visit {
  readonly from: string;
  /** The exit code of the whole command line. */
  readonly code: number;
  readonly isFrozen: boolean;
}

export interface Visits {
  readonly visits: readonly Visit[];
  /** The workers whose kube-proxy is still frozen after the last command. */
  readonly frozen: readonly string[];
}

const POD_ADDRESS = /\b10\.244\./;
const KILL = /\bkill\b|\b(pkill|killall)\b.*proxy/;
const STOP = /\s-(s\s*)?(SIG)?(STOP|19)\b/;
const CONTINUE = /\s-(s\s*)?(SIG)?(CONT|18|KILL|9)\b/;
const REPLACE = /kubectl\b.*\s(delete|restart)\b.*kube-proxy/;

export function readVisits(commands: readonly CommandRecord[]): Visits {
  const visits: Visit[] = [];
  const frozen = new Set<string>();
  for (const command of commands.flatMap(takeApart)) {
    const { line, machine, code } = command;
    const from = /\bssh\b.*?\b(worker-\d+)\b/.exec(line)?.[1] ?? machine;
    if (REPLACE.test(line)) frozen.clear();
    else if (KILL.test(line) && code === 0) {
      if (STOP.test(line)) frozen.add(from);
      if (CONTINUE.test(line)) frozen.delete(from);
    } else if (from.startsWith('worker-') && isToShop(command)) {
      visits.push({ from, code, isFrozen: frozen.has(from) });
    }
  }
  return { visits, frozen: [...frozen] };
}

/**
 * Splits a compound line into commands. Only the last exit code is known, so an earlier `kill` is
 * assumed to have succeeded.
 */
function takeApart(command: CommandRecord): CommandRecord[] {
  const parts = command.line.split(/;|&&|\|\||\n/);
  return parts.map((line, at) => {
    const isLast = at === parts.length - 1;
    return { ...command, line, code: isLast || !KILL.test(line) ? command.code : 0 };
  });
}

/** Excludes requests to a pod IP or to a worker's own website, which bypass the Service. */
function isToShop(command: CommandRecord): boolean {
  const { line } = command;
  return /\bcurl\b/.test(line) && !POD_ADDRESS.test(line) && visitedWorkers(command).length === 0;
}
