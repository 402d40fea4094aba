import type { JournalEntry } from '../../cluster/machine/index.ts';

/** Syslog's priorities, indexed by number. */
const names = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

type Rule = readonly [priority: string, message: RegExp];

/**
 * Assigns priorities to systemd's own messages. The first matching rule wins. The rules live here
 * rather than in systemd so that they're only downloaded with journalctl.
 *
 * Source: systemd 252, src/core/job.c, service.c and unit.c
 */
const systemdRules: readonly Rule[] = [
  ['err', /^Failed to start |^Reload failed for |: Failed to load environment files| Refusing\.$/],
  ['notice', /process exited, code=exited|: Killing process |^System is |^Shutting down/],
  ['warning', /process exited, |: Failed (with result|to run) | timed out\. |repeated too quickly/],
  // Matches `/path:line: …`, which reports a problem in a unit file.
  ['warning', /^\/\S+:\d+: /],
];

const sshdRules: readonly Rule[] = [
  ['crit', /^fatal: /],
  ['err', /^error: /],
];

/** A service's stdout and stderr are logged at `info`, whatever the text says. */
function priorityOf({ identifier, message, pid, priority }: JournalEntry): number {
  const rules = pid === 1 ? systemdRules : identifier === 'sshd' ? sshdRules : [];
  return priority ?? names.indexOf(rules.find(([, text]) => text.test(message))?.[0] ?? 'info');
}

/** Parses `-p LEVEL` or `-p FROM..TO` into a filter, or returns journalctl's error message. */
export function parsePriorities(text: string): ((entry: JournalEntry) => boolean) | string {
  const range = /^(.*?)\.\.(.*)$/s.exec(text);
  const ends = (range?.slice(1) ?? ['emerg', text]).map((end) =>
    /^[0-7]$/.test(end) ? Number(end) : names.indexOf(end),
  );
  if (ends.includes(-1)) {
    return range ? `Failed to parse log level range ${text}` : `Unknown log level ${text}`;
  }
  return (entry) => {
    const priority = priorityOf(entry);
    return priority >= Math.min(...ends) && priority <= Math.max(...ends);
  };
}
