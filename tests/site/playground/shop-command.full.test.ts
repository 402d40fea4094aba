import { expect, test } from 'vitest';
import { shopCommand } from '../../../src/playground/shop-command.ts';
import { openObservedLab } from '../lab/inspector/observed-lab.ts';

test('deploys a shop that answers, and is offered again only once it’s gone', async () => {
  const lab = await openObservedLab('playground/stacked-1-2');
  const offered = (): string | undefined => shopCommand(lab.scene().cluster);
  lab.run(offered()!);
  lab.wait(10);
  expect(lab.run('curl worker-1:30080')).toContain('nginx');
  expect(offered()).toBeUndefined();

  // Creating the Service a second time would fail.
  lab.run('kubectl delete deployment shop');
  lab.wait(2);
  expect(lab.run(offered()!)).toContain('deployment.apps/shop created');
  expect(shopCommand({ ...lab.scene().cluster!, nodes: [], workloads: [] })).toBeUndefined();
});
