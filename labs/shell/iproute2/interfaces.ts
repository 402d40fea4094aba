import { addressAt, sizeOfRange, type NetworkNamespace } from '../../cluster/kernel/index.ts';

/** The bridge that connects a node's pods. It holds their gateway address. */
export const BRIDGE = 'cni0';

/** Every host is on a /24 network. */
const PREFIX_LENGTH = 24;

export interface InterfaceAddress {
  readonly address: string;
  readonly prefixLength: number;
  readonly broadcast: string | undefined;
  readonly scope: 'host' | 'global';
  /** True if the interface already has another address in the same subnet. */
  readonly isSecondary: boolean;
}

export interface Interface {
  readonly number: number;
  readonly name: string;
  readonly flags: string;
  /** The text after the flags, such as `mtu 1500 qdisc noqueue`. */
  readonly settings: string;
  readonly state: 'UNKNOWN' | 'UP';
  readonly kind: 'loopback' | 'ether';
  readonly hardware: string;
  readonly hardwareBroadcast: string;
  readonly addresses: readonly InterfaceAddress[];
}

export function interfacesOf(netns: NetworkNamespace): Interface[] {
  const network = networkOf(netns.addresses[0]!, PREFIX_LENGTH);
  const own = netns.addresses.map((address) => ({
    address,
    prefixLength: PREFIX_LENGTH,
    broadcast: address.replace(/\d+$/, '255'),
    scope: 'global' as const,
    isSecondary: false,
  }));
  const moved = [...netns.movableAddresses].map(([address, prefixLength]) => ({
    address,
    prefixLength,
    broadcast: undefined,
    scope: 'global' as const,
    isSecondary: prefixLength === PREFIX_LENGTH && networkOf(address, prefixLength) === network,
  }));
  return [
    loopback,
    { ...ethernet, hardware: hardwareAddress(netns), addresses: [...own, ...moved] },
    ...bridgeOf(netns),
  ];
}

function bridgeOf(netns: NetworkNamespace): Interface[] {
  const { podRange } = netns.host;
  if (podRange === undefined || netns !== netns.host.netns) return [];
  const { gateway: address, prefixLength } = podRange;
  const broadcast = addressAt(podRange, sizeOfRange(podRange) - 1);
  const own = { address, prefixLength, broadcast, scope: 'global', isSecondary: false } as const;
  return [
    {
      ...ethernet,
      number: 3,
      name: BRIDGE,
      settings: 'mtu 1500 qdisc noqueue',
      hardware: hardwareOf(address),
      addresses: [own],
    },
  ];
}

/** The MAC address, derived from the primary IP address. */
export function hardwareAddress({ addresses }: NetworkNamespace): string {
  return hardwareOf(addresses[0]!);
}

function hardwareOf(address: string): string {
  const parts = address.split('.').map((part) => Number(part).toString(16));
  return ['02', '00', ...parts.map((part) => part.padStart(2, '0'))].join(':');
}

/** Returns the network part of an address. For example, `10.0.0.100` with /24 gives `10.0.0`. */
function networkOf(address: string, prefixLength: number): string {
  return address
    .split('.')
    .slice(0, prefixLength / 8)
    .join('.');
}

const loopback: Interface = {
  number: 1,
  name: 'lo',
  flags: 'LOOPBACK,UP,LOWER_UP',
  settings: 'mtu 65536 qdisc noqueue',
  state: 'UNKNOWN',
  kind: 'loopback',
  hardware: '00:00:00:00:00:00',
  hardwareBroadcast: '00:00:00:00:00:00',
  addresses: [
    {
      address: '127.0.0.1',
      prefixLength: 8,
      broadcast: undefined,
      scope: 'host',
      isSecondary: false,
    },
  ],
};

const ethernet: Omit<Interface, 'addresses' | 'hardware'> = {
  number: 2,
  name: 'eth0',
  flags: 'BROADCAST,MULTICAST,UP,LOWER_UP',
  settings: 'mtu 1500 qdisc fq_codel',
  state: 'UP',
  kind: 'ether',
  hardwareBroadcast: 'ff:ff:ff:ff:ff:ff',
};
