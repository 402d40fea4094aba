import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { describeCluster } from '../../../../src/lab/narration/model/index.ts';
import { formatSentence, type Moment } from '../../../../src/lab/narration/model/sentence.ts';

/** The sentence under the diagram, as plain text. */
export function say(scene: Scene, moment: Partial<Moment> = {}): string | undefined {
  const sentence = describeCluster({ ...moment, scene });
  return sentence && formatSentence(sentence);
}
