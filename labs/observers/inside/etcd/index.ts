/*
 * Where is my write, and when does it count?
 *
 * It replays the members' snapshots since the reader's action, one Raft message at a time.
 * Heartbeats, reads and the cluster's own writes get no frame.
 */
import type { Entry } from '../../../cluster/etcd/raft/index.ts';
import type { Action, EtcdStory, Frame, RaftMoment } from '../inside-shape.ts';
import type { NoteLog } from '../recording/note-log.ts';
import type { RaftEpisode, RaftFrame } from '../recording/raft-recorder.ts';
import { conclude, explainOutage } from './conclude.ts';
import { explainEffect } from './effect.ts';
import * as logs from './logs.ts';
import { drawMoment, type Layout } from './moment.ts';
import { arrowOf, narrate, narrateFault, narrateProposal } from './narrate.ts';

const ENTRIES_SHOWN = 3;
const WRITE = /^\w+ctl .*\b(create|apply|run|expose|scale|set|patch|label|delete|cordon|put|del)\b/;

export function tellEtcd(log: NoteLog): EtcdStory {
  const snapshot = log.raft.snapshot();
  if (snapshot.length === 0) {
    const frames = [{ text: 'No etcd member has run in this lab yet.', at: 0 }];
    return { view: 'etcd', subjects: [], frames };
  }
  const now = logs.currentMembers(snapshot);
  const episodes = [...log.raft.episodes].toReversed();
  for (const [action, episode] of episodes) {
    const story = tellEpisode(log, action, episode, now);
    // Every story has a first frame and a conclusion.
    if (story.frames.length > 2 || (action === log.actions.latest && isRefused(log, action, now)))
      return story;
  }
  const frames = [{ atUs: 0, members: now }];
  return tellEpisode(log, undefined, { frames, proposals: [], votes: new Set() }, now);
}

/** Without a quorum, the API server fails at reading the object, and never gets to write it. */
function isRefused({ actions }: NoteLog, action: Action | undefined, now: logs.Members): boolean {
  if (!action || !('command' in action)) return false;
  // A usage error or a `Forbidden` has nothing to do with the outage.
  if (!actions.attempts.get(action)?.isUnanswered) return false;
  const isWrite = WRITE.test(action.command) && !action.command.includes('--dry-run=client');
  return isWrite && actions.codes.get(action) !== 0 && explainOutage(now) !== undefined;
}

function tellEpisode(
  log: NoteLog,
  action: Action | undefined,
  episode: RaftEpisode,
  now: logs.Members,
): EtcdStory {
  const isShown = ({ host }: { host: string }): boolean => now.some((one) => one.host === host);
  const recorded = episode.frames
    .map((frame) => ({ ...frame, members: frame.members.filter(isShown).sort(byHost) }))
    .filter(({ members }) => members.length > 0);
  const first = recorded[0]?.members ?? now;
  const write = action && ownWrite(action, episode);
  const layout = layOut(log, write, recorded, now);
  const moments: RaftMoment[] = [];
  const frames: Frame[] = [];
  const add = (members: logs.Members, frame: Omit<Frame, 'at'>, from?: RaftFrame): void => {
    const message = from && arrowOf(from);
    const moment = drawMoment(layout, members, moments.at(-1));
    frames.push({ ...frame, at: moments.push({ ...moment, ...(message && { message }) }) - 1 });
  };
  if (action) add(first, { atUs: action.atUs, text: 'The members, just before your action.' });
  let before: logs.Members = first;
  for (const frame of recorded.slice(1)) {
    const { atUs, members, proposal } = frame;
    const withFault = applyFaults(before, members);
    const fault = narrateFault(before, withFault);
    if (fault) add(withFault, { event: 'fault', text: fault });
    const isOwn = proposal !== undefined && proposal === write;
    const step = isOwn
      ? ({ event: 'proposal', text: narrateProposal(frame) } as const)
      : narrate(layout, withFault, frame);
    if (step) add(members, { atUs, ...step }, frame);
    before = members;
  }
  const fault = narrateFault(before, now);
  if (fault) add(applyFaults(before, now), { event: 'fault', text: fault });
  const entry = layout.followed.find(({ data }) => data === write);
  const hasWrite = write !== undefined || isRefused(log, action, now);
  const moment = drawMoment(layout, now, moments.at(-1));
  const isHandover = recorded.some(({ received }) => received?.type === 'MsgTimeoutNow');
  const hasFailed = action !== undefined && (log.actions.codes.get(action) ?? 0) !== 0;
  const ending = { before: first, members: now, moment, hasWrite, hasFailed, entry, isHandover };
  const conclusion = conclude(ending);
  const effect = entry && !conclusion.isBad && explainEffect(entry);
  add(now, effect ? { text: effect, guardedText: conclusion.text } : conclusion);
  return { view: 'etcd', action, subjects: [], diagram: { moments }, frames };
}

function byHost(a: { host: string }, b: { host: string }): number {
  return a.host < b.host ? -1 : 1;
}

/** The members as they were, but with the stops, starts and partitions that were seen next. */
function applyFaults(before: logs.Members, after: logs.Members): logs.Members {
  return after.map((member) => {
    const was = before.find(({ host }) => host === member.host);
    return was?.status === member.status ? { ...was, cut: member.cut } : member;
  });
}

/** Controllers' writes have the same cause as the command's own, so prefer one that it names. */
function ownWrite(action: Action, { proposals }: RaftEpisode): string | undefined {
  if (!('command' in action) || !/^(kubectl|etcdctl|node) /.test(action.command)) return undefined;
  const words = action.command.split(/[ /=]/);
  return (
    proposals.find((data) => words.includes(logs.labelOf(data).split('/')[1]!)) ?? proposals[0]
  );
}

function layOut(
  { raft }: NoteLog,
  write: string | undefined,
  frames: readonly RaftFrame[],
  now: logs.Members,
): Layout {
  const writes = [...raft.episodes].map(([action, episode]) => ownWrite(action, episode));
  const followed = raft.followed.filter(({ data }) => data === '' || writes.includes(data));
  const first = frames[0]?.members ?? now;
  const spread = (members: logs.Members, entry: Entry): string =>
    members.map((one) => logs.holds(one, entry)).join();
  const changed = followed.filter((entry) => spread(first, entry) !== spread(now, entry));
  const subject = followed.find(({ data }) => data === write);
  const wanted = [...(subject ? [subject] : []), ...changed.toReversed()].map(({ index }) => index);
  // Without a leader, what's stuck in the log is the story.
  const { committed } = logs.newestOf(now);
  const lastIndex = Math.max(...now.map((one) => one.lastIndex));
  if (!logs.leaderOf(now) && lastIndex > committed) wanted.push(committed + 1);
  // The reader's earlier writes help only if few others came between.
  const earlier = followed.filter(
    (entry) =>
      entry.data !== '' &&
      entry.index >=
        Math.min(Math.max(...first.map((one) => one.lastIndex)), ...wanted) - ENTRIES_SHOWN &&
      now.some((one) => logs.holds(one, entry)),
  );
  wanted.push(...earlier.map(({ index }) => index).toReversed());
  const indexes = [...new Set(wanted)].slice(0, ENTRIES_SHOWN);
  const hasElection = logs.newestOf(first).term !== logs.newestOf(now).term;
  return { indexes: indexes.sort((a, b) => a - b), followed, subject, hasElection, first };
}
