/**
 * Who visited the shop, and how the visitor's kube-proxy was meanwhile. A scene does not show
 * kube-proxy, so the command lines tell.
 */
import { visitedWorkers } from '../checks.ts';
import type { CommandRecord } from '../lesson.ts';

/** A `curl` that began on a worker: only nodes have the rules. */
export interface Visit {
  readonly from: string;
  /** `$?` of the command line that it stood in. */
  readonly code: number;
  readonly isFrozen: boolean;
}

export interface Visits {
  readonly visits: readonly Visit[];
  /** The workers whose kube-proxy is frozen in the end. */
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

/** Of several commands in one line, only the last one's `$?` is known: a signal counts as sent. */
function takeApart(command: CommandRecord): CommandRecord[] {
  const parts = command.line.split(/;|&&|\|\||\n/);
  return parts.map((line, at) => {
    const isLast = at === parts.length - 1;
    return { ...command, line, code: isLast || !KILL.test(line) ? command.code : 0 };
  });
}

/** The workers have a web site of their own, and each pod answers at its own address, too. */
function isToShop(command: CommandRecord): boolean {
  const { line } = command;
  return /\bcurl\b/.test(line) && !POD_ADDRESS.test(line) && visitedWorkers(command).length === 0;
}
