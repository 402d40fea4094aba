/**
 * Two in-cluster API clients that can overload the API server. There are no such real images.
 *
 * Both use their ServiceAccount token and the `kubernetes` Service, and retry as client-go does.
 * Each pod has one connection, so all its requests go to one API server until that server dies.
 * They only do harm in a lab that uses `withListCost`. Their manifests are in
 * labs/lessons/kit/manifests/api-clients.ts.
 *
 * `node-agent` is for a DaemonSet. It lists pods on a timer, without waiting for earlier lists.
 *
 *     --interval=30s      the time between lists, at least 1s
 *     --concurrency=1     the most lists in flight, up to 64
 *     --field-selector=   by default it lists every pod. The fix is `spec.nodeName=$(NODE_NAME)`
 *
 * `pod-reporter` is a controller. For each ConfigMap in its namespace that has the label
 * `example.com/report=pods`, it lists every pod and writes the count. Version 1.1 also writes the
 * time, so each write triggers another reconcile: a hot loop. Version 1.0 writes only on a change.
 *
 *     --workers=1         how many ConfigMaps it reconciles at once, up to 64
 *     --kube-api-qps=5    its client-side rate limit, up to 20
 */
import { loadModule } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';

function makeImage(name: 'node-agent' | 'pod-reporter', version: string): [string, Image] {
  const image: Image = {
    programs: new Map([
      [
        `/${name}`,
        function* (process, argv) {
          const { runClient } = yield* loadModule('api-clients');
          return yield* runClient(process, name, version, argv.slice(1));
        },
      ],
    ]),
    files: {},
    entrypoint: [`/${name}`],
    command: [],
    size: 14_200_000,
  };
  return [`registry.example.com/${name}:${version}`, image];
}

export const apiClientImages: readonly [string, Image][] = [
  makeImage('node-agent', '2.0'),
  makeImage('pod-reporter', '1.0'),
  makeImage('pod-reporter', '1.1'),
];
