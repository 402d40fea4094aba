export function describeQuorum(
  members: number,
  failed: number,
): { readonly hasQuorum: boolean; readonly text: string } {
  const quorum = Math.floor(members / 2) + 1;
  const up = members - failed;
  const spare = up - quorum;
  const count = `${up} of ${members} up, and the quorum is ${quorum}.`;
  if (spare < 0) return { hasQuorum: false, text: `${count} etcd can’t accept writes.` };
  const room = spare === 0 ? 'the next failure stops it' : `${spare} more can fail`;
  return { hasQuorum: true, text: `${count} etcd works, and ${room}.` };
}
