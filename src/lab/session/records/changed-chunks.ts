import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { readStoredText } from '../../../storage/stored.ts';
import { isLarge, withTextKey } from './file-texts.ts';
import { CHUNK_SIZE, chunkKey } from './record-format.ts';

/**
 * The chunks to store for a run, by key. A chunk to remove is undefined, and comes first.
 *
 * @param unchanged how many of the first inputs are stored already
 */
export function listChangedChunks(
  name: string,
  inputs: readonly RecordedInput[],
  unchanged: number,
): Map<string, string | undefined> {
  const end = Math.ceil(inputs.length / CHUNK_SIZE);
  const chunks = new Map<string, string | undefined>();
  for (let index = end; readStoredText(chunkKey(name, index)) !== undefined; index++) {
    chunks.set(chunkKey(name, index), undefined);
  }
  const usesTextKeys = isLarge(inputs);
  for (let index = Math.floor(unchanged / CHUNK_SIZE); index < end; index++) {
    const chunk = inputs.slice(index * CHUNK_SIZE, (index + 1) * CHUNK_SIZE);
    chunks.set(
      chunkKey(name, index),
      JSON.stringify(usesTextKeys ? chunk.map(withTextKey) : chunk),
    );
  }
  return chunks;
}
