import { summarizeRaft } from '../requests/summarize-message.ts';
import { formatCall, serverOf, succeeded, type Call } from './call.ts';
import { connectionHops, isOverdue } from './connection-hops.ts';
import { blockedHop, formatHosts, makeHop, tracePointOf, programOf } from './hop.ts';
import type { Recorder } from './recorder.ts';
import type { TraceHop } from './trace-shape.ts';

const WRITE = /^(Put|Txn|DeleteRange)$/;

/** A request that goes straight to etcd, with the Raft messages that commit it. */
export function etcdHops({ dials, raft, requests }: Recorder): TraceHop[] {
  const dial = dials.find(({ server }) => server === 'etcd');
  if (!dial) return [];
  const call =
    requests.find(({ method }) => WRITE.test(method)) ??
    requests.find(({ route }) => route[0] === dial.process);
  if (!call) return connectionHops(dial);
  const client = call.isGrpc ? 'etcdctl' : programOf(call.route[0]);
  const member = serverOf(call).host.name;
  const [path, lines] = [call.route.map(tracePointOf), [formatCall(call)]];
  const isWrite = WRITE.test(call.method);
  const hops = [
    makeHop(path, `${client} sends a ${isWrite ? 'write' : 'request'} to ${member}.`, lines),
    ...(isWrite ? replicationHops(call, raft) : []),
  ];
  if (succeeded(call)) {
    const commit = isWrite ? 'A majority has the entry, so it commits and ' : '';
    hops.push(makeHop(path.toReversed(), `${commit}${member} responds to ${client}.`, lines));
  } else if (call.status || isOverdue(call.route[0], call.atUs)) {
    hops.push(blockedHop(path.slice(1), `${member} ${failureOf(call)}.`, lines));
  }
  return hops;
}

function failureOf(call: Call): string {
  const { error, status } = call;
  if (status && !/deadline|timed out|leader/.test(error ?? ''))
    return `returns an error: ${error ?? status}`;
  if (serverOf(call).state !== 'running') return "doesn't respond";
  return "can't finish the request: a majority of members hasn't confirmed it";
}

function replicationHops(call: Call, raft: Recorder['raft']): TraceHop[] {
  const key = JSON.stringify(call.path.replace(/…$/, ''));
  const entryOf = ({ message }: Recorder['raft'][number]) =>
    'entries' in message ? message.entries.find(({ data }) => data.includes(key)) : undefined;
  const proposals = raft.filter((sent) => sent.message.type === 'MsgProp' && entryOf(sent));
  const appends = raft.filter((sent) => sent.message.type === 'MsgApp' && entryOf(sent));
  const entry = appends[0] && entryOf(appends[0]);
  const index = entry && 'index' in entry ? Number(entry.index) : Infinity;
  const acks = raft.filter(
    ({ message }) => message.type === 'MsgAppResp' && !message.reject && message.index >= index,
  );
  const hosts = (sends: typeof raft, end: 'from' | 'to'): string =>
    formatHosts(
      sends.map((sent) => sent[end].host.name),
      'follower',
    );
  return [
    ...raftHop(
      proposals,
      `${hosts(proposals, 'from')} forwards it to the leader, ${hosts(proposals, 'to')}.`,
    ),
    ...raftHop(
      appends,
      `The leader appends it to its log and replicates it to ${hosts(appends, 'to')}.`,
    ),
    ...raftHop(acks, `An acknowledgement from ${hosts(acks, 'from')} says it's on disk.`),
  ];
}

function raftHop(sends: Recorder['raft'], text: string): TraceHop[] {
  const [first] = sends;
  if (!first) return [];
  const lines = new Set(sends.map(({ message }) => `${message.type} ${summarizeRaft(message)}`));
  return [makeHop([tracePointOf(first.from), tracePointOf(first.to)], text, [...lines])];
}
