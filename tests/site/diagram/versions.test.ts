import { expect, test } from 'vitest';
import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import { detailsOf } from '../../../src/lab/inspector/details/index.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { openObservedLab } from '../lab/inspector/observed-lab.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES } from './sizes.ts';

test('the diagram and the inspector show versions only while they differ', async () => {
  const lab = await openObservedLab('playground/stacked-1-2');
  const draw = (view: ViewName = 'architecture') =>
    drawView(view, lab.scene(), SIZES['1920×1080'], []);
  const labels = (view?: ViewName): string[] => draw(view).boxes.map(({ label }) => label);
  const inspected = (): string =>
    JSON.stringify(detailsOf(lab.scene(), { type: 'host', host: 'worker-1' })!.facts);
  expect(labels().join() + inspected()).not.toContain('v1.3');

  lab.run(
    "ssh worker-1 'sed -i s/v1.36/v1.35/ /etc/apt/sources.list.d/*; apt-get update; " +
      'apt-mark unhold kubelet; apt-get install -y --allow-downgrades kubelet=1.35.7-1.1; ' +
      "systemctl restart kubelet'; sleep 10",
  );
  expect(labels()).toContain('kubelet on worker-1: v1.35.7');
  expect(labels()).toContain('kube-apiserver on cp-1: v1.36.3');
  expect(labels('workloads')).toContain('kubelet on worker-1: v1.35.7');
  expect(geometryFlaws(draw())).toEqual([]);
  expect(inspected()).toMatch(/kubelet v1\.35\.7.*kube-proxy v1\.36\.3/);
});
