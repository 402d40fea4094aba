/* A value applies to every command, so a word with several meanings can't be given one. */
import type { Call } from './calls.ts';
import { findSlots } from './slots.ts';

/** Such as `master` or `ca.crt`, unlike `master-1` or `/opt/ca.crt`. */
const COMMON_WORD = /^(?:control-plane|[a-z]+|[a-z-]+\.(?:crt|key|pem|conf))$/;
const NAMING_ROLE = /^(?:node|login|etcd-host|host:.*|cacert|cert|key|kubeconfig)$/;

/** For example, `etcd` is a host in `ssh etcd`, but not in `ls /var/lib/etcd`. */
export function hasOtherMeaning(name: string, calls: readonly Call[]): boolean {
  if (!COMMON_WORD.test(name)) return false;
  const mention = new RegExp(String.raw`\b${name.replace('.', '\\.')}\b`);
  return calls.some((call) => {
    const { args, inputs, outputs, program } = call;
    // The command that ssh runs is a call of its own.
    if (program === 'ssh') return false;
    if (/^(?:e?grep|echo)$/.test(program) && args.includes(name)) return name === 'etcd';
    const named = findSlots(call).filter(({ role, word }) =>
      role === 'pod'
        ? word.endsWith(`-${name}`)
        : NAMING_ROLE.test(role) && word.replace(/.*@/, '') === name,
    );
    return (
      [...args, ...inputs, ...outputs].filter((one) => mention.test(one)).length > named.length
    );
  });
}
