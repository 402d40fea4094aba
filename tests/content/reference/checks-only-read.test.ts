// The folded blocks are pasted unread, so whatever changes a host or the cluster belongs in a step.
import { parse } from 'unbash';
import { expect, test } from 'vitest';
import { readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { isChecks, readBlocks } from './blocks.ts';

const READING = [
  /^(?::|\[|continue|echo|exit|export|local|return|sleep|true|type)(?: |$)/,
  /^(?:awk|base64|cat|cut|df|diff|du|findmnt|grep|hostname|jq|ls|pgrep|readlink)\b/,
  /^(?:sha256sum|sort|tail|tr|wc)\b/,
  /^(?:sed(?!.* -i)|find(?!.* -(?:delete|exec)))/,
  /^(?:curl .*-o \/dev\/null|openssl (?:verify|x509 -noout))/,
  /^systemctl (?:cat|is-active) |^kubeadm (?:certs check-expiration|version)/,
  /^etcdctl (?:alarm list|endpoint|get|member list|version)|^etcdutl (?:snapshot status|version)/,
  /^kubectl (?:(?:"\$@"|--\S+|\/etc\S+|-n kube-system) )*(?:get|version|exec \S+ -- etcdctl)/,
  // `retry` and `allow_compacted` run the command that their step shows.
  /^"\$@" ?$/,
];

interface Node {
  readonly type?: string;
  readonly name?: { readonly text?: string };
  readonly suffix?: readonly { readonly text: string }[];
  readonly operator?: string;
  readonly target?: { readonly text: string };
}

function listChanges(code: string): string[] {
  const functions = new Set(code.match(/^\w+(?=\(\) )/gm));
  const changes: string[] = [];
  const visit = (node: Node): void => {
    const name = node.type === 'Command' ? node.name?.text : undefined;
    if (name !== undefined && !functions.has(name)) {
      const command = [name, ...(node.suffix ?? []).map(({ text }) => text)].join(' ');
      if (!READING.some((pattern) => pattern.test(command))) changes.push(command);
    }
    const file = /^>>?$/.test(node.operator ?? '') ? node.target?.text : undefined;
    if (file !== undefined && file !== '/dev/null') changes.push(`> ${file}`);
    for (const child of Object.values(node)) if (child instanceof Object) visit(child);
  };
  // Some of the tree's properties are getters, which only its JSON has as plain values.
  visit(JSON.parse(JSON.stringify(parse(code))));
  return changes;
}

test('the search for changes finds them in substitutions, flags and redirections', () => {
  const code = 'a() (\n  x=$(mv a b) && sed -E -i p c && echo > d && etcdctl member remove 1\n)';
  expect(listChanges(code)).toEqual(['mv a b', 'sed -E -i p c', '> d', 'etcdctl member remove 1']);
});

test.each(readRunbooks())('the checks of $slug only read', (runbook) => {
  const checks = readBlocks(runbook).filter(({ code }) => isChecks(code));
  expect(checks).not.toEqual([]);
  expect(checks.flatMap(({ code }) => listChanges(code))).toEqual([]);
});
