import { apply, openFloodLab } from '../../cluster/apiserver/cost/flood-lab.ts';
import { run } from '../../topology/playground-lab.ts';
import { costOf, type Cost } from './cost.ts';
import { median } from './median.ts';

/**
 * A flooded cluster's time relative to an idle one's, and its counts in the first two minutes. The
 * two clusters take turns, so that warming up and a busy machine affect both alike. A flood is
 * cheap to simulate, because few of its lists finish.
 */
export async function listFlood(): Promise<Cost> {
  const [idle, flooded] = [await openFloodLab('bench'), await openFloodLab('bench')];
  apply(flooded, 'flood.yaml');
  const turns = Array.from({ length: 5 }, () => {
    const cost = costOf(() => run(flooded, 120));
    return { ...cost, time: cost.time / costOf(() => run(idle, 120)).time };
  });
  return { ...turns[0]!, time: median(turns.map(({ time }) => time)) };
}
