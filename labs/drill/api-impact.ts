import { SECOND, type HostTask } from '../cluster/kernel/index.ts';
import type { ApiImpact } from '../designer/results.ts';
import type { ApiClient } from '../host/probe/api-client.ts';
import type { Sample } from '../host/probe/probe.ts';
import type { DrillCluster } from './drill-cluster.ts';

/** A slower answer counts as an interruption. Kubernetes sets the same objective for its API. */
const SLOW_US = SECOND;
/** The API has recovered once every request has worked for this long. */
const RECOVERED_US = 20 * SECOND;
/** It's down if none has for this long. keepalived gives up the VIP after 30 seconds. */
const DOWN_US = 50 * SECOND;
/** It's also down if some requests still fail after this long. */
const WATCH_US = 180 * SECOND;

/** Runs the cluster until the API has recovered from a failure at `startUs`, or won't. */
export function* watchApi(
  lab: DrillCluster,
  client: ApiClient,
  startUs: number,
): HostTask<{ reads: ApiImpact; writes: ApiImpact }> {
  for (;;) {
    yield* lab.wait(1);
    const [reads, writes] = [client.reads, client.writes].map((samples) =>
      judge(samples, startUs, lab.nowUs),
    );
    if (!reads || !writes) continue;
    client.stop();
    return { reads, writes };
  }
}

/** Returns undefined while it's too early to tell. */
export function judge(
  samples: readonly Sample[],
  startUs: number,
  nowUs: number,
): ApiImpact | undefined {
  const since = samples.filter(({ endUs = nowUs }) => endUs >= startUs);
  const lastBad = since.findLast(
    ({ endUs = nowUs, outcome = 'ok', startUs: sentUs }) =>
      outcome !== 'ok' || endUs - sentUs > SLOW_US,
  );
  if (nowUs - Math.max(startUs, lastBad?.startUs ?? 0) >= RECOVERED_US) {
    if (!lastBad) return { verdict: 'ok', seconds: 0 };
    return {
      verdict: 'interrupted',
      seconds: Math.max(1, Math.ceil((lastBad.startUs - startUs) / SECOND)),
    };
  }
  const lastGoodUs = since.findLast(({ outcome }) => outcome === 'ok')?.endUs ?? startUs;
  const isDown = nowUs - lastGoodUs >= DOWN_US || nowUs - startUs >= WATCH_US;
  return isDown ? { verdict: 'down', seconds: 0 } : undefined;
}
