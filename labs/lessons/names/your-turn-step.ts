import { exists, goal, shown, type Step } from '../kit/tasks/index.ts';
import { billing, shop } from './starts.ts';
import { checkShortName } from './your-turn.ts';

const FETCH_FROM_BILLING = 'kubectl exec -n billing client -- wget -qO- http://shop/';

export const yourTurn: Step = {
  id: 'your-turn',
  edition: 2,
  title: 'Reach the shop from another namespace',
  isUnguided: true,
  view: 'network',
  highlight: ['Service/shop'],
  starts: [...shop, ...billing],
  needs: [exists('deployments/shop'), exists('services/shop')],
  essentialAction: 'create service',
  tasks: [
    {
      id: 'client',
      ...shown(
        'Set up their pod',
        'kubectl create namespace billing; kubectl run client -n billing --image=busybox ' +
          '-- sleep infinity',
        8,
      ),
      hint: 'It’s like `tools`, in another namespace.',
      check: exists('billing:pods/client'),
    },
    {
      id: 'alias',
      text: `Make this request reach the shop in \`default\`: \`${FETCH_FROM_BILLING}\`.`,
      hint: 'Read `/etc/resolv.conf` in `client`. Which fully qualified name does it try first?',
      moreHints: [
        'That name would exist if `billing` had a Service called `shop`. One Service ' +
          'type is only a DNS alias.',
      ],
      solution: [
        'kubectl create service externalname shop -n billing --external-name ' +
          'shop.default.svc.cluster.local',
        `sleep 30; ${FETCH_FROM_BILLING}`,
      ],
      check: goal(checkShortName),
    },
  ],
  done: 'for the client, `shop` now resolves to the Service in `default`.',
};
