/* Checks for a pod without a scheduler, and a pod that needs none. */
import type { Pod } from '../../cluster/api/index.ts';
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { ran, requested } from '../kit/checks/programs.ts';
import { exists, facts, look, miss, once, otherTarget, type RunCheck } from '../kit/tasks/index.ts';

const again = (pod: string): string =>
  `Remove it with \`kubectl delete pod ${pod}\` and create it again.`;

export const unscheduled = exists<Pod>('pods/lonely', ({ spec }) =>
  spec.nodeName ? `The pod already has a node. ${again('lonely')}` : undefined,
);

const described = look('pods/lonely', facts.event('its events', /Events:/));

/** There are no events, so a list that would have had them counts although it shows nothing. */
export const noEvents: RunCheck = {
  ...described,
  judgeRun(program, view) {
    if (!ran(program, /kubectl (get )?(ev|events?)\b/)) return described.judgeRun(program, view);
    if (/--(for|field-selector)=(?!\S*\blonely\b)/.test(program.command)) {
      return miss('That doesn’t ask about `lonely`.');
    }
    return requested(program, /^GET .*\/v1(\/namespaces\/default)?\/events/)
      ? 'done'
      : miss('That was another namespace. Leave out `-n`.');
  },
};

export const placed = exists<Pod>('pods/placed', ({ spec: { nodeName } }, { scene }) => {
  if (nodeName === 'worker-1') return undefined;
  if (!nodeName) return `\`placed\` doesn’t name a node. ${again('placed')}`;
  return scene.machines.some(({ name }) => name === nodeName)
    ? otherTarget(`\`placed\` names \`${nodeName}\`, not \`worker-1\`. ${again('placed')}`)
    : `There is no node named \`${nodeName}\`. ${again('placed')}`;
});

export const seenRunning = once(
  (view) => isReady(findPod(view, 'placed')),
  'It has a node, but it wasn’t running yet. Look again.',
  look('pods/placed', { ...facts.podStatus, shows: /\bRunning\b|condition met/ }),
);
