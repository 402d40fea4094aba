import type { Host } from '../../cluster/kernel/index.ts';

/** How the network treats a TCP connection, counting both the requests and the replies. */
export function reachability(client: Host, server: Host, port: number): 'ok' | 'slow' | 'blocked' {
  if (client === server) return 'ok';
  const { network } = client.kernel;
  const directions = [
    {
      actual: network.path(client.netns, server.netns, { ports: { destination: port } }),
      healthy: network.baselineLink(client, server),
    },
    {
      actual: network.path(server.netns, client.netns, { ports: { source: port } }),
      healthy: network.baselineLink(server, client),
    },
  ];
  if (directions.some(({ actual }) => actual.isCut || actual.loss >= 1)) return 'blocked';
  const isSlow = directions.some(
    ({ actual, healthy }) => actual.latencyUs > healthy.latencyUs || actual.loss > healthy.loss,
  );
  return isSlow ? 'slow' : 'ok';
}
