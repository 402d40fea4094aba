/*
 * Makes the copy of a record that's shared, without the text that was erased before it had any
 * effect. The page proposes that text (src/lab/sharing/erased/), and replays decide.
 *
 * Text is masked, not cut out, so the copy has the same inputs at the same times and needs no
 * format of its own. Over ssh, each key is a packet, and a missing one would change all that
 * follows. So the copy still shows how long the erased text was.
 *
 * A copy is returned only if its own replay matched the original's: see outcome.ts.
 */
import type { Parts } from '../parts.ts';
import type { RecordedInput } from '../protocol/protocol.ts';
import type { Erasure, Mask, Scrubbed, ScrubReply, ScrubRequest } from '../protocol/scrub.ts';
import { isSameOutcome, replayOutcome, type Outcome } from './outcome.ts';

/** Each takes as long as opening the lab. What hasn't been tried by then stays in the copy. */
const REPLAYS_MAX = 24;

/** Never rejects. */
export async function answerScrub(request: ScrubRequest, parts: Parts): Promise<ScrubReply> {
  try {
    return { type: 'scrubbed', ...(await scrubRecord(request, parts)) };
  } catch (error) {
    return { type: 'scrub-crashed', message: String(error) };
  }
}

export async function scrubRecord(request: ScrubRequest, parts: Parts): Promise<Scrubbed> {
  const { erasures, replay } = request;
  const original = await replayOutcome(request, parts);
  const unread = erasures.filter(({ masks }) => !original.readSaves.has(masks[0]!.at));

  // Usually the first replay settles it. Otherwise, the group is split until the culprits are
  // alone.
  const groups = unread.length > 0 ? [unread] : [];
  let masked: Erasure[] = [];
  let inputs = replay.record;
  for (let replays = 0; groups.length > 0 && replays < REPLAYS_MAX; replays++) {
    const group = groups.shift()!;
    const record = applyMasks(replay.record, [...masked, ...group]);
    const outcome = await replayOutcome({ ...request, replay: { ...replay, record } }, parts);
    if (isSameOutcome(original, outcome)) {
      masked = [...masked, ...group];
      inputs = withReferences(record, outcome);
    } else if (group.length > 1) {
      groups.push(...split(group));
    }
  }
  return { inputs, kept: erasures.flatMap((erasure, at) => (masked.includes(erasure) ? [] : at)) };
}

function split(group: readonly Erasure[]): Erasure[][] {
  const likely = group.filter(({ isDoubtful }) => !isDoubtful);
  const doubtful = group.filter(({ isDoubtful }) => isDoubtful);
  if (likely.length > 0 && doubtful.length > 0) return [likely, doubtful];
  const half = Math.ceil(group.length / 2);
  return [group.slice(0, half), group.slice(half)];
}

function applyMasks(
  record: readonly RecordedInput[],
  erasures: readonly Erasure[],
): RecordedInput[] {
  const masksByInput = record.map((): Mask[] => []);
  for (const mask of erasures.flatMap(({ masks }) => masks)) masksByInput[mask.at]!.push(mask);
  return record.map((recorded, at) => {
    const { input } = recorded;
    if (input.type !== 'type' && input.type !== 'write-file') return recorded;
    let text = '';
    let end = 0;
    for (const mask of masksByInput[at]!.toSorted((a, b) => a.offset - b.offset)) {
      // A key can be erased twice: by Backspace, and with the edit that it was part of.
      if (mask.offset < end) continue;
      text += input.text.slice(end, mask.offset) + mask.text;
      end = mask.offset + mask.length;
    }
    return { ...recorded, input: { ...input, text: text + input.text.slice(end) } };
  });
}

/** A reference quotes a typed value and the line that showed it, and either may now be masked. */
function withReferences(record: readonly RecordedInput[], replayed: Outcome): RecordedInput[] {
  // The replay of another build's record may have typed other values.
  const typed = new Set(
    record.flatMap(({ references = [] }) => references.map(({ text }) => text)),
  );
  const isAligned = replayed.record.length === record.length;
  return record.map((saved, at) => {
    const { references: _, ...recorded } = saved;
    const found = isAligned ? replayed.record[at]!.references : undefined;
    const references = found?.filter(({ text }) => typed.has(text)) ?? [];
    return references.length > 0 ? { ...recorded, references } : recorded;
  });
}
