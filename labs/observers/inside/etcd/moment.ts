/* Draws one snapshot of the members as rows of log cells. */
import type { Entry } from '../../../cluster/etcd/raft/index.ts';
import type { LogCell, LogColumn, MemberRow, RaftMoment } from '../inside-shape.ts';
import type { MemberSnapshot } from '../recording/raft-recorder.ts';
import * as logs from './logs.ts';

/** What stays the same in every frame of a story. */
export interface Layout {
  /** The indexes that get a column of their own, in order. */
  readonly indexes: readonly number[];
  readonly followed: readonly Entry[];
  readonly subject: Entry | undefined;
  readonly hasElection: boolean;
  /** The members when the story began. */
  readonly first: logs.Members;
}

export function drawMoment(
  layout: Layout,
  members: logs.Members,
  before: RaftMoment | undefined,
): RaftMoment {
  const { hasElection, subject } = layout;
  const { learners, voters } = logs.newestOf(members);
  const columns = columnsOf(layout, Math.max(...members.map(({ lastIndex }) => lastIndex)));
  const latestTerm = Math.max(...members.map(({ term }) => term));
  const rows = members.map((member): MemberRow => {
    const { committed, cut, host, id, status, term } = member;
    const earlier = before?.members.find((one) => one.host === host);
    const vote =
      hasElection && term === latestTerm && members.find((one) => one.id === member.vote)?.host;
    const cells = columns.map((column) => {
      const at = before?.columns.findIndex((one) => one.isEntry && one.from === column.from) ?? -1;
      return column.isEntry
        ? entryCell(layout, member, column.from, earlier?.cells[at])
        : runCell(member, column);
    });
    const role = learners.includes(id) ? 'learner' : member.role;
    return {
      host,
      status,
      role,
      term,
      committed,
      cut,
      cells,
      ...(vote && { vote }),
      ...pastOf(layout, member),
    };
  });
  const copies = subject && {
    count: logs.copiesOf(members, subject).length,
    isCommitted: logs.isCommitted(members, subject),
  };
  const available = logs.countAvailable(members);
  const needed = logs.quorumOf(members);
  return {
    columns,
    members: rows,
    voters: voters.length,
    available,
    needed,
    ...(copies && { copies }),
  };
}

function pastOf({ first }: Layout, member: MemberSnapshot): Pick<MemberRow, 'past'> {
  const was = first.find(({ host }) => host === member.host);
  const isLeader = member.role === 'leader' && member.status === 'running';
  if (was && was === logs.leaderOf(first) && !isLeader) return { past: 'was the leader' };
  const isBack = was && was.cut.length > 0 && member.cut.length === 0;
  return isBack && was.term < member.term ? { past: 'was partitioned' } : {};
}

/** The last run is always there, even if it's empty, so that the columns don't move. */
function columnsOf({ indexes, subject }: Layout, lastIndex: number): LogColumn[] {
  const columns: LogColumn[] = [];
  let next = 1;
  for (const index of indexes) {
    if (index > next) columns.push({ from: next, to: index - 1, isEntry: false });
    columns.push({ from: index, to: index, isEntry: true, isSubject: index === subject?.index });
    next = index + 1;
  }
  return [...columns, { from: next, to: lastIndex, isEntry: false }];
}

function entryCell(
  { followed, subject }: Layout,
  member: MemberSnapshot,
  index: number,
  before: LogCell | undefined,
): LogCell {
  const state = logs.stateAt(member, index);
  if (state === 'absent') return { state };
  const entry = followed.find((one) => one.index === index && logs.holds(member, one));
  const term = logs.termAt(member, index) ?? entry?.term ?? 0;
  const isOverwritten =
    before?.term !== undefined && before.term !== term && before.state !== 'committed';
  const replaced = isOverwritten ? { label: before.label!, term: before.term! } : before?.replaced;
  const label = entry ? logs.labelOf(entry.data) : logs.OTHER_WRITE;
  const isOwn = entry !== undefined && entry === subject;
  return { state, term, label, isOwn, ...(replaced && { replaced }) };
}

function runCell(member: MemberSnapshot, { from, to }: LogColumn): LogCell {
  const { committed, lastIndex } = member;
  if (lastIndex < from || to < from) return { state: 'absent' };
  // One state for the whole run would let an uncommitted tail hide the committed entries before it.
  const state = committed >= from ? 'committed' : 'stored';
  const last = Math.min(state === 'committed' ? committed : lastIndex, to);
  return { state, ...(last < to && { label: `to ${last}` }) };
}
