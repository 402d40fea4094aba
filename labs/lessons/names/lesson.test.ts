import { testAttempts } from '../../../tests/lessons/your-turn.ts';
import { lesson } from './lesson.ts';

const REQUEST = 'kubectl exec -n billing client -- wget -qO- http://shop/';
const SEARCH = '{"spec":{"dnsConfig":{"searches":["default.svc.cluster.local"]}}}';

testAttempts(lesson, [
  { what: 'a request in the background', lines: [`${REQUEST} &`], refusal: 'by itself' },
  {
    what: 'an alias that is tested too soon',
    lines: [
      REQUEST,
      'kubectl create service externalname shop -n billing --external-name=shop.default',
      REQUEST,
    ],
    refusal: 'caches answers',
  },
  {
    what: 'an extra search domain',
    lines: [
      'kubectl delete pod client -n billing',
      `kubectl run client -n billing --image=busybox --overrides='${SEARCH}' -- sleep infinity`,
      'sleep 10',
      `${REQUEST} | grep title`,
    ],
  },
  {
    what: 'a second `shop` Service in the client’s namespace',
    lines: ['kubectl run shop -n billing --image=nginx --port=80 --expose; sleep 10', REQUEST],
    refusal: 'only matches pods in its own namespace',
  },
  {
    what: 'a hidden failure, then another URL',
    lines: [
      REQUEST,
      `${REQUEST} | head`,
      `${REQUEST} || true`,
      REQUEST.replace('shop', 'shop.default'),
    ],
    refusal: 'URL can’t change',
  },
]);
