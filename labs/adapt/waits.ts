/* A reader pauses between commands, but the test doesn't. This finds where it has to. */
import { shorten, type PlannedCommand } from './entry.ts';
import type { Guesses } from './guesses.ts';
import { parseKubectl } from './kubectl.ts';

const CHANGES_PODS = /^(?:create|apply|run|scale|delete|drain|set|patch|replace|restart|undo)$/;
const NEEDS_PODS = /^(?:logs|exec|cp|attach|port-forward|top|debug|delete|describe)$/;
const DISRUPTION = new RegExp(
  String.raw`\breboot\b|\bshutdown -r|\b(?:mv|cp|sed)\b.*/manifests|\b(?:pkill|killall)\b|` +
    String.raw`\bport-forward\b|kubectl proxy|` +
    String.raw`\bcrictl stop|\bmember (?:remove|add)|\b(?:re)?start (?:kubelet|containerd|etcd)`,
);
const OPTIONS = ['0', '30', '60', '300'].map((value) => ({
  value,
  label: value === '0' ? 'Don’t wait' : `Wait ${value} seconds`,
}));

/** Sets `waitSeconds`. Takes the commands that run. */
export function addWaits(commands: readonly PlannedCommand[], guesses: Guesses): void {
  let change: PlannedCommand | undefined;
  let disruption: PlannedCommand | undefined;
  for (const command of commands) {
    const { calls, filled, line, text } = command;
    const all = calls.flatMap((call) => parseKubectl(call) ?? []);
    const needsPods = all.some(({ targets: [target], verb }) => {
      const isPod = target?.kind === 'pod';
      if (verb === 'get') return isPod && (target.name !== '' || calls.length > 1);
      return NEEDS_PODS.test(verb) && (isPod || !verb.startsWith('de'));
    });
    const needsServer =
      all.length > 0 || /\b(?:etcd\w*|crictl|kubeadm|curl|ssh|manifests)\b/.test(filled);
    const cause = (needsServer ? disruption : undefined) ?? (needsPods ? change : undefined);
    if (cause && !command.isMarked) {
      const reason = `Line ${cause.line} needs time to take effect.`;
      const guess = { id: `wait:${line}`, line, subject: shorten(text), reason, options: OPTIONS };
      const chosen = cause === disruption || all[0]?.verb === 'top' ? '60' : '30';
      const seconds = Number(guesses.decide({ ...guess, kind: 'wait', chosen }));
      if (seconds > 0) command.waitSeconds = seconds;
    }
    if (cause || /\bkubectl\b.* wait /.test(filled)) [change, disruption] = [undefined, undefined];
    if (all.some((one) => CHANGES_PODS.test(one.verb) || CHANGES_PODS.test(one.subcommand))) {
      change = command;
    }
    if (DISRUPTION.test(filled)) disruption = command;
  }
}
