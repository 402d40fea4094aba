/* The steps in which the pod `shop` waits for its init container, and fails its readiness probe. */
import type { Pod, Service } from '../../cluster/api/index.ts';
import { findPod, isReady, readObject } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import { ran as hasRun } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  advising,
  anyOf,
  briefly,
  condition,
  exists,
  inPod,
  look,
  miss,
  once,
  otherTarget,
  ran,
  waiting,
  type Fact,
  type Miss,
} from '../kit/tasks/index.ts';
import { hasEvent } from './pod-history.ts';
import { isBlocked, isRunning } from './starts.ts';

const REMOVE_PAGE = /(kubectl exec .*\b)?(mv|rm) (-\S+ )*(\S*html\/)?(index\.html|\*)/;
/** By then, a probe of a missing page has failed three times, and the kubelet has reported it. */
const PROBED_US = 30_000_000;

const isShopReady = (view: LabView): boolean => isReady(findPod(view, 'shop'));

export const shopPod = exists<Pod>('pods/shop', ({ spec }) =>
  spec.initContainers ? undefined : 'This `shop` isn’t from `shop.yaml`. Delete it first.',
);

/** Leaves a full `describe` or YAML to the next task, so that one command ticks both. */
export const listedStatus: Fact = {
  what: 'its status',
  shows: /Init:\d|\bSTATUS\b|^Status: +\w+\s*$(?![^]*Conditions)/m,
  field: /phase/,
  formats: ['wide'],
};

export const details: Fact = {
  what: 'its conditions and its containers’ states',
  shows: (text) => [/conditions/i, /init ?container/i, /\bstate\b/i].every((one) => one.test(text)),
  tip: '`kubectl describe pod` has them all.',
};

export const shopBlocked = briefly(
  condition('the pod `shop` waiting for its init container', isBlocked),
);

export function checkInitialized(view: LabView): string | Miss | undefined {
  const shop = findPod(view, 'shop');
  if (!shop) return 'The pod `shop` is gone. Apply `shop.yaml` again.';
  if (!shop.spec.initContainers) return 'Keep the init container, and give it what it needs.';
  if (isReady(shop)) return undefined;
  if (!findPod(view, 'catalog')) return '';
  return findObject(view, '/registry/services/specs/default/catalog')
    ? waiting('The init container retries every five seconds.')
    : 'A pod alone has no DNS name. `catalog` needs its Service too.';
}

export const shopReady = briefly(condition('the pod `shop` ready', isShopReady));

function isInShop(program: ProgramRun, view: LabView): boolean {
  return program.isInPod
    ? program.podAddress === findPod(view, 'shop')?.status?.podIP
    : hasRun(program, /kubectl exec (pods?\/|svc\/|service\/)?shop /);
}

function findRecentMoves({ programs, scene }: LabView): ProgramRun[] {
  return programs.filter((one) => scene.atUs - one.atUs < PROBED_US && hasRun(one, REMOVE_PAGE));
}

function isFailingProbe(view: LabView): boolean {
  const isUnready = isRunning(findPod(view, 'shop')) && !isShopReady(view);
  return isUnready && hasEvent(view, 'shop', /^Readiness probe failed: HTTP/);
}

export const pageMoved = advising(
  (view) => {
    if (!findPod(view, 'shop')) return 'The pod `shop` is gone. Apply `shop.yaml` again.';
    const last = view.programs.at(-1);
    return last && hasRun(last, REMOVE_PAGE) && !isInShop(last, view)
      ? 'That wasn’t in the pod `shop`.'
      : undefined;
  },
  condition(
    'the page moved',
    (view) => isFailingProbe(view) || findRecentMoves(view).some((one) => isInShop(one, view)),
  ),
);

export const seeNotReady = once(
  isFailingProbe,
  'It takes three failed probes, or up to 15 seconds.',
  look('pods/shop', {
    what: 'that `shop` isn’t ready',
    shows: /\bshop +0\/1|Ready:? +False|ready"?: false/,
    field: /ready|conditions/i,
  }),
);

export const requestRefused = anyOf(
  inPod('pods', {
    by: /(curl|wget|nc) /,
    what: 'send a request',
    isReadOnly: true,
    judge({ command, pod, program }, view) {
      const { clusterIP } =
        readObject<Service>(view, '/registry/services/specs/default/shop')?.spec ?? {};
      const isToShop = command.split(/[\s'"]+/).some((word) => {
        const host = word.replace(/^http:\/\//, '').replace(/(:80)?(\/.*)?$/, '');
        return host === clusterIP || /^shop(\.default(\.svc(\.cluster\.local\.?)?)?)?$/.test(host);
      });
      if (!isToShop) return miss('That didn’t go to port 80 of the Service `shop`.');
      if (pod === 'shop') return otherTarget('Send it from another pod, such as `catalog`.');
      if (program.code === 0) return miss('That got a response, because `shop` was still ready.');
      // These are curl's codes for a refused connection and a timeout, which `-s` doesn't print.
      return [7, 28].includes(program.code) ||
        /refused|timed out/.test(program.output) ||
        command.startsWith('nc ')
        ? 'done'
        : miss('That failed for another reason. Read the error.');
    },
  }),
  // A container's own command isn't one of the reader's programs.
  ran({ by: /kubectl run .*\b(curl|wget) .*\bshop\b/, fails: /refused|Failed to connect/ }),
);
