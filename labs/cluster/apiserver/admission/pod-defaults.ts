import type { Pod, Toleration } from '../../api/index.ts';
import type { Plugin } from './plugin.ts';

const DEFAULT_TOLERATION_SECONDS = 300;

/** Source: plugin/pkg/admission/defaulttolerationseconds */
export const defaultTolerationSeconds: Plugin = {
  name: 'DefaultTolerationSeconds',
  kinds: ['Pod'],
  *admit({ object, operation }) {
    const { spec } = object as Pod;
    if (operation !== 'create' || !spec) return undefined;
    const tolerations = spec.tolerations ?? [];
    for (const state of ['not-ready', 'unreachable']) {
      const key = `node.kubernetes.io/${state}`;
      if (tolerations.some((toleration) => covers(toleration, key))) continue;
      const effect = 'NoExecute';
      const defaultToleration = {
        effect,
        key,
        operator: 'Exists',
        tolerationSeconds: DEFAULT_TOLERATION_SECONDS,
      };
      tolerations.push(defaultToleration as Toleration);
    }
    spec.tolerations = tolerations;
    return undefined;
  },
};

function covers({ key, effect }: Toleration, taint: string): boolean {
  return (key === undefined || key === '' || key === taint) && (!effect || effect === 'NoExecute');
}
