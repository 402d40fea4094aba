/* Looking for a Service's cluster IP on a node. */
import type { Service } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { findStarts } from '../kit/checks/programs.ts';
import { anyOf, output, provided, ran, type Fact } from '../kit/tasks/index.ts';

const listsAddresses = {
  by: /ip |ifconfig|hostname -/,
  on: 'worker-1',
  about: [/^(ip (-\S+ )*a|ifconfig|hostname -)/, 'That doesn’t list addresses. Use `ip address`.'],
} as const;

/** A search for the cluster IP prints nothing, and that's the answer. */
const searchedAddresses = provided(
  ({ atUs }, view) =>
    findStarts(view, /e?grep .*\b10\b/).some(({ startedUs }) => startedUs > atUs - 1_000_000)
      ? undefined
      : '',
  ran(listsAddresses),
);

export const nodeAddresses = anyOf(
  output({ ...listsAddresses, what: 'the node’s addresses', shows: /\b10\.\d+\.\d+\.\d+/ }),
  searchedAddresses,
);

export const shopRules = output({
  by: /iptables/,
  on: 'worker-1',
  what: 'the rules for `shop`',
  shows(text, view) {
    const ip = readObject<Service>(view, '/registry/services/specs/default/shop')?.spec.clusterIP;
    return text.includes('default/shop') || (ip !== undefined && text.includes(ip));
  },
  tip: 'They’re in the `nat` table, and their comments name the Service.',
});

export const endpoints: Fact = { what: 'the endpoints’ IP addresses', shows: /\b10\.244\./ };
