/* A docs site's tabs are alternatives, so the lab follows one tab of each group. */
import type { Block } from './blocks.ts';
import { findCalls } from './calls.ts';
import type { Entry } from './entry.ts';
import type { Guesses } from './guesses.ts';
import { findMissingProgram } from './obstacles.ts';

const LIKE_THE_LAB = /debian|ubuntu|linux|bash|kubeadm|containerd|kubectl/i;

/** Returns the reason for each entry that isn't run. */
export function chooseTabs(
  blocks: readonly Block[],
  entries: readonly Entry[],
  guesses: Guesses,
): Map<Entry, string> {
  const tabOf = new Map(blocks.map(({ line, tab }) => [line, tab]));
  const tabs = [...new Set(entries.flatMap(({ blockLine }) => tabOf.get(blockLine) ?? []))].map(
    (tab) => {
      const own = entries.filter(({ line }) => tab.line <= line && line <= tab.endLine);
      const runnable = own.filter(({ text }) => !findCalls(text).some(findMissingProgram));
      const score = runnable.length / own.length + (LIKE_THE_LAB.test(tab.label) ? 0.25 : 0);
      return { ...tab, own, score };
    },
  );
  const reasons = new Map<Entry, string>();
  for (const group of new Set(tabs.map((tab) => tab.group))) {
    const members = tabs.filter((tab) => tab.group === group);
    if (members.length === 1) continue;
    const chosen = guesses.decide({
      id: `tab:${group}`,
      line: group,
      kind: 'tab',
      subject: members.map(({ label }) => label).join(' / '),
      reason: 'Tabs are alternatives, so the commands in the others become manual steps.',
      chosen: String(members.toSorted((one, other) => other.score - one.score)[0]!.line),
      options: members.map(({ label, line }) => ({ value: String(line), label })),
    });
    const followed = members.find(({ line }) => String(line) === chosen)!;
    for (const entry of members.flatMap((tab) => (tab === followed ? [] : tab.own))) {
      reasons.set(entry, `The lab follows the “${followed.label}” tab instead.`);
    }
  }
  return reasons;
}
