import type { MarkdownLab } from '../../../../labs/host/protocol/lab-file.ts';
import type { Erasure, ScrubReply, ScrubRequest } from '../../../../labs/host/protocol/scrub.ts';
import type { LessonText } from '../../../../labs/lessons/kit/definition/steps.ts';
import type { LabRecord } from '../../session/records/record-format.ts';
import { replayOf } from '../../session/records/replay-request.ts';
import { addresses, buildOf } from '../../session/worker-host.ts';

export interface ScrubbedLab {
  readonly words: LessonText;
  readonly file: MarkdownLab | undefined;
}

/**
 * Runs the replays in a worker of their own. Once `signal` aborts, it ends them and never settles.
 */
export function scrubInWorker(
  { file, words }: ScrubbedLab,
  { head, inputs }: LabRecord,
  erasures: readonly Erasure[],
  signal: AbortSignal,
): Promise<ScrubReply> {
  const request: ScrubRequest = {
    type: 'scrub',
    lesson: words.id,
    ...(file && { file }),
    ...(head.seed !== undefined && { seed: head.seed }),
    replay: replayOf(head, inputs, buildOf(words.profile)),
    erasures,
  };
  return new Promise((resolve) => {
    const worker = new Worker(addresses[words.profile], { type: 'module' });
    const finish = (reply: ScrubReply): void => {
      worker.terminate();
      resolve(reply);
    };
    signal.addEventListener('abort', () => worker.terminate());
    worker.onmessage = ({ data }: MessageEvent<ScrubReply>) => {
      // Every lab worker starts with a greeting.
      if (data.type === 'scrubbed' || data.type === 'scrub-crashed') finish(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      finish({ type: 'scrub-crashed', message: event.message });
    };
    worker.postMessage(request);
  });
}
