import { SECOND } from '../kernel/index.ts';
import type { Instance } from './configuration.ts';

/** A VRRP advertisement, which the master sends to show that it's alive and holds the VIPs. */
export interface Advert {
  readonly version: 2 | 3;
  /** The virtual router ID (VRID). */
  readonly id: number;
  /** 0 means that the master is giving up the addresses. */
  readonly priority: number;
  readonly advertUs: number;
  readonly addresses: readonly string[];
  readonly authentication: Instance['authentication'];
  readonly password: string;
  readonly isUnicast: boolean;
}

/** The authentication type codes of RFC 2338, section 5.3.6. */
const authenticationNumbers = { none: 0, PASS: 1, AH: 2 } as const;

export function makeAdvert(instance: Instance, priority: number): Advert {
  const { addresses, advertUs, authentication, id, password, peers, version } = instance;
  return {
    version,
    id,
    priority,
    advertUs,
    addresses: addresses.map(({ address }) => address),
    authentication,
    password,
    isUnicast: peers.length > 0,
  };
}

/**
 * Validates a received advert against the instance's configuration.
 *
 * @returns keepalived's error message, or undefined if the advert is valid
 * @see keepalived 2.2.7 keepalived/vrrp/vrrp.c `vrrp_check_packet`
 */
export function checkAdvert(instance: Instance, advert: Advert): string | undefined {
  const { addresses, id, peers, version } = instance;
  if (advert.version !== version) {
    return `wrong version. Received ${advert.version} and expect ${version}`;
  }
  const why = version === 2 ? checkVersion2(instance, advert) : undefined;
  if (why !== undefined) return why;
  const count = advert.addresses.length;
  if (count !== addresses.length) {
    return `received an unexpected ip number count ${count}, expected ${addresses.length}!`;
  }
  const [expected, received] = peers.length > 0 ? ['un', 'mult'] : ['mult', 'un'];
  if (advert.isUnicast !== peers.length > 0) {
    return `Expected ${expected}icast packet but received ${received}icast packet`;
  }
  const missing = addresses.find(({ address }) => !advert.addresses.includes(address));
  if (missing === undefined) return undefined;
  const what = `ip address associated with VRID ${id} not present in MASTER advert`;
  return `${what}: ${missing.address}`;
}

function checkVersion2(instance: Instance, advert: Advert): string | undefined {
  const [mine, theirs] = [instance, advert].map(
    ({ authentication }) => authenticationNumbers[authentication],
  );
  if (mine !== theirs) return `received a ${theirs} auth, expecting ${mine}!`;
  if (mine === authenticationNumbers.PASS && instance.password !== advert.password) {
    return 'received an invalid passwd!';
  }
  if (instance.advertUs === advert.advertUs) return undefined;
  const [own, other] = [instance, advert].map(({ advertUs }) => advertUs / SECOND);
  return `advertisement interval mismatch mine=${own} sec rcv'd=${other} sec`;
}
