/* Checks for letting the certificates expire, and recovering from that. */
import type { Deployment } from '../../cluster/api/index.ts';
import { wasRun } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { condition, exists, otherTarget, output, type Fact } from '../kit/tasks/index.ts';
import { findExpired, isNextYear, isRenewed } from './pki.ts';
import { RENEW } from './recovery.ts';

export const RENEWED = 'The certificates were renewed, so they haven’t expired. Jump ahead again.';

export const isRejected = output({
  by: /kubectl /,
  what: 'the new error',
  shows: /must be logged in|provide credentials/,
  tip: 'List the nodes from your workstation. The API server needs a moment to load its files.',
});

export const readyPods: Fact = {
  what: 'whether it has a pod',
  shows: /\d\/\d|[rR]eplicas/,
  field: /status/,
};

export const hello = exists<Deployment>('deployments/hello', ({ spec }) => {
  const image = spec.template.spec.containers[0]?.image ?? '';
  if (/(^|\/)nginx(:|$)/.test(image)) return undefined;
  return otherTarget(`\`hello\` runs \`${image}\`, not \`nginx\`. Delete it, and create it again.`);
});

export const unexpired = condition(
  'certificates that haven’t expired',
  (view) => !isNextYear(view.scene) || isRenewed(view),
);

export function checkExpired(view: LabView): string | undefined {
  if (isNextYear(view.scene)) return isRenewed(view) ? RENEWED : undefined;
  return view.scene.skippedUs ? 'The certificates last a year, so jump further ahead.' : '';
}

export function checkRenewed(view: LabView): string | undefined {
  const expired = findExpired(view);
  return expired && (wasRun(view, RENEW) ? expired : '');
}
