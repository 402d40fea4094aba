import { attachToWorker, openLab, withChromium } from './lab-in-chromium.ts';
import { slownessOf } from './reference.ts';

const SPAN_MS = 20_000;

interface Profile {
  readonly nodes: readonly { readonly id: number; readonly callFrame: { functionName: string } }[];
  readonly samples: readonly number[];
  readonly timeDeltas: readonly number[];
}

/** The CPU use of a lab's worker in percent of a core, profiled for 20 seconds at 1× speed. */
export function workerShare(lesson: string): Promise<number> {
  return withChromium(async (place) => {
    const page = await openLab(place, lesson);
    const worker = await attachToWorker(page);
    await page.waitForTimeout(3_000);
    await worker.send('Profiler.enable');
    await worker.send('Profiler.start');
    await page.waitForTimeout(SPAN_MS);
    const { profile } = (await worker.send('Profiler.stop')) as { profile: Profile };
    const idle = new Set(
      profile.nodes.filter((node) => node.callFrame.functionName === '(idle)').map(({ id }) => id),
    );
    const sum = (keep: (sample: number) => boolean): number =>
      profile.samples.reduce((us, id, at) => us + (keep(id) ? profile.timeDeltas[at]! : 0), 0);
    const share = sum((id) => !idle.has(id)) / sum(() => true);
    return Math.round((share / (await slownessOf(page))) * 10_000) / 100;
  });
}
