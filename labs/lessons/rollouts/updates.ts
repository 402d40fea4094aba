/* The steps that update the Deployment, break it with a bad image and roll it back. */
import type { Deployment } from '../../cluster/api/index.ts';
import { listObjects, livePods, readObject } from '../kit/checks/api-objects.ts';
import { ran } from '../kit/checks/programs.ts';
import {
  briefly,
  condition,
  exists,
  look,
  miss,
  once,
  otherTarget,
  output,
  provided,
  undoing,
  waiting,
} from '../kit/tasks/index.ts';
import type { Fact, Since, StateCheck } from '../kit/tasks/index.ts';
import { isRolledOut, isStuck } from './deployment.ts';

const SHOP = 'deployments/shop';
const [OLD, GOOD, BAD] = ['nginx:1.27', 'nginx:1.28', 'nginx:1.82'];
const CHANGE = /kubectl (set image|edit|patch|apply|replace|rollout undo) /;

/** Takes a ReplicaSet too, which has the same template. */
function imageOf(owner: Deployment | undefined): string | undefined {
  return owner?.spec.template.spec.containers[0]?.image?.replace(
    /^(docker\.io\/)?(library\/)?/,
    '',
  );
}

const wasChanged = ({ programs }: Since): boolean => programs.some((one) => ran(one, CHANGE));
const explainImage = (shop: Deployment, wanted: string): string =>
  `\`shop\` has the image \`${imageOf(shop)}\`, not \`${wanted}\`.`;

export const updated = exists<Deployment>(SHOP, (shop, view) => {
  if (imageOf(shop) === OLD) return '';
  if (imageOf(shop) !== GOOD)
    return (isRolledOut(view) ? otherTarget : miss)(explainImage(shop, GOOD));
  return isRolledOut(view) ? undefined : waiting('The rollout hasn’t finished yet.');
});

export const badImage: StateCheck = {
  ...exists<Deployment>(SHOP, (shop, view, since) => {
    if (imageOf(shop) === BAD) return undefined;
    if (isStuck(view)) return otherTarget(explainImage(shop, BAD));
    return wasChanged(since) ? explainImage(shop, BAD) : '';
  }),
  topic: 'image',
  holds(view) {
    const shop = readObject<Deployment>(view, '/registry/deployments/default/shop');
    return imageOf(shop) === BAD || isStuck(view) ? 'done' : undefined;
  },
};

export const seePullFailure = once(
  isStuck,
  'The new pods are still trying to pull it. Look again in a few seconds.',
  look('pods/shop-*', {
    what: 'the new pods failing',
    shows: /ImagePull/,
    tip: 'List all the pods, with their statuses.',
  }),
);

export const seeTimeout = provided(
  ({ code }) => (code === 0 ? 'That didn’t wait for the rollout. Use `--timeout`.' : undefined),
  output({
    by: /kubectl rollout status /,
    about: [/\bshop\b/, 'Ask about the Deployment `shop`.'],
    what: 'it waiting for the rollout',
    shows: /Waiting for|timed out|progress deadline/,
  }),
);

export const stuckRollout = briefly(condition('a rollout that’s stuck on a bad image', isStuck));

export const rolledBack = undoing(
  exists<Deployment>(SHOP, (shop, view, since) => {
    const image = shop.spec.template.spec.containers[0]?.image;
    const isFailing = livePods(view, 'shop-').some(
      ({ spec, status }) =>
        spec.containers[0]?.image === image &&
        status?.containerStatuses?.[0]?.state?.waiting?.reason?.includes('Image'),
    );
    if (isFailing) return wasChanged(since) ? `\`${image}\` can’t be pulled either.` : '';
    if (!isRolledOut(view)) return waiting('The rollback hasn’t finished yet.');
    const replicaSets = listObjects<Deployment>(view, '/registry/replicasets/default/shop-');
    return imageOf(shop) === GOOD || !replicaSets.some((one) => imageOf(one) === GOOD)
      ? undefined
      : otherTarget(`That’s \`${image}\`. The last working revision had \`${GOOD}\`.`);
  }),
  'image',
);

export const images: Fact = { what: 'the images', shows: /nginx:\d/, tip: 'Add `-o wide`.' };
