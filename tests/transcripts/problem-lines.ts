import { identify, listProblems } from '../../labs/observers/account/problems/index.ts';
import { observeScenes } from '../../labs/observers/history/whole-scene.ts';
import type { StateReader } from '../../labs/observers/state/index.ts';
import type { Cluster } from '../../labs/topology/cluster.ts';
import { describeCluster } from '../../src/lab/narration/model/index.ts';
import { formatSentence } from '../../src/lab/narration/model/sentence.ts';

/**
 * The output of `! problems`: the list, worst first, and the sentence that it gives outside any
 * step. `*` marks the problem that won.
 *
 *     * harmful stuck-pods pull
 *     - survived power cp-3
 *     > Pod typo can’t pull its image. The kubelet keeps retrying. Also, cp-3 is powered off.
 */
export function problemLines(cluster: Cluster, read: StateReader | undefined): string[] {
  const scene = observeScenes(cluster, cluster.topology.profile === 'etcd' ? undefined : read)();
  const sentence = describeCluster({ scene })!;
  const lines = listProblems(scene).map((problem) => {
    return `${problem === sentence.about ? '*' : '-'} ${problem.impact} ${identify(problem)}`;
  });
  return [...lines, `> ${formatSentence(sentence)}`];
}
