/* Keeps the ID, name, address and data of an etcd member that is being replaced on one host. */
import { operandsOf, valuesOf, type Call } from './calls.ts';
import { MEMBER_IDS } from './inventory.ts';
import { etcdOperands, findLogins, parseAddress } from './operands.ts';

export const ETCD_DATA = /^\/var\/lib\/etcd(?:$|[/*{])/;

export function removesEtcdData({ args, program }: Call): boolean {
  const paths = operandsOf(args).slice(0, program === 'mv' && args.length > 1 ? -1 : undefined);
  const isRemoving =
    /^(?:rm|mv)$/.test(program) || (program === 'find' && args.includes('-delete'));
  return isRemoving && paths.some((path) => ETCD_DATA.test(path) && !path.endsWith('.db'));
}

/** Whether it stops, starts or wipes the member on the host where it runs. */
export function changesLocalMember(call: Call): boolean {
  const text = [call.program, ...call.args].join(' ');
  const change = /^(?:mv|rm|sed) .*\betcd\.yaml|^kubeadm (?:reset|join)|^systemctl (?:stop|start) /;
  return removesEtcdData(call) || change.test(text);
}

export function findMemberOperand(call: Call, action: 'add' | 'remove'): string | undefined {
  const [noun, verb, operand] = etcdOperands(call);
  return noun === 'member' && verb === action ? operand : undefined;
}

/** Undefined unless the runbook removes exactly one member. */
export function findRemovedId(calls: readonly Call[]): string | undefined {
  const ids = new Set(calls.flatMap((call) => findMemberOperand(call, 'remove') ?? []));
  return ids.size === 1 ? [...ids][0] : undefined;
}

export function hostOfMember(id = ''): string | undefined {
  return MEMBER_IDS.includes(id) ? `cp-${MEMBER_IDS.indexOf(id) + 1}` : undefined;
}

/** The runbook's names and addresses for the host that it wipes and adds back. */
export function listMemberAliases(calls: readonly Call[]): string[] {
  let login: string | undefined;
  return calls.flatMap((call, at) => {
    if (call.program === 'exit') login = undefined;
    if (call.program === 'ssh' && !calls[at + 1]?.remote) [login] = findLogins(call);
    // A host that changes the membership is a healthy one.
    if (findMemberOperand(call, 'remove')) login = undefined;
    if (removesEtcdData(call)) return (call.remote ?? login)?.replace(/.*@/, '') ?? [];
    const name = findMemberOperand(call, 'add');
    const peers = valuesOf(call.args, '--peer-urls').map((url) => parseAddress(url).host);
    return name === undefined ? [] : [name, ...peers];
  });
}
