import type { NetworkNamespace } from '../kernel/index.ts';
import type { Instance, VirtualAddress } from './configuration.ts';

export interface VipContext {
  readonly netns: NetworkNamespace;
  readonly log: (text: string) => void;
  /** Logs only with `--log-detail`. */
  readonly logDetail: (text: string) => void;
  readonly afterwards: (delayUs: number, run: () => void) => void;
}

/** Adds and removes an instance's VIPs, and announces them with gratuitous ARP. */
export class VirtualAddresses {
  areHeld = false;
  readonly #instance: Instance;
  readonly #context: VipContext;

  constructor(instance: Instance, context: VipContext) {
    this.#instance = instance;
    this.#context = context;
  }

  take(): void {
    const { netns } = this.#context;
    for (const { address, prefixLength } of this.#instance.addresses) {
      netns.takeAddress(address, prefixLength);
    }
    this.areHeld = true;
  }

  giveUp(): void {
    for (const { address } of this.#instance.addresses) this.#context.netns.giveUpAddress(address);
    this.areHeld = false;
  }

  /** Sends `repeat` gratuitous ARPs now, and again after `delayUs` unless that is 0. */
  announce(repeat: number, delayUs = 0): void {
    if (!this.areHeld) return;
    const { netns, logDetail } = this.#context;
    const { addresses, interface: device, name } = this.#instance;
    for (let round = 0; round < repeat; round++) {
      for (const { address } of addresses) {
        const what = `on ${device} for ${address}`;
        if (round === 0) logDetail(`(${name}) Sending/queueing gratuitous ARPs ${what}`);
        logDetail(`Sending gratuitous ARP ${what}`);
        netns.announce(address);
      }
    }
    if (delayUs > 0) this.#context.afterwards(delayUs, () => this.announce(repeat));
  }

  /** After a reload, takes over the held VIPs and removes those that are no longer configured. */
  adopt(former: VirtualAddresses): void {
    if (!former.areHeld) return;
    const { netns, log } = this.#context;
    const { addresses, garpRepeat } = this.#instance;
    const isGone = ({ address }: VirtualAddress): boolean =>
      addresses.every((other) => other.address !== address);
    const { interface: device, name } = former.#instance;
    for (const { address, prefixLength } of former.#instance.addresses.filter(isGone)) {
      log(`(${name}) ip address ${address}/${prefixLength} dev ${device}, no longer exist`);
      netns.giveUpAddress(address);
    }
    const isAnyNew = addresses.some(({ address }) => !netns.movableAddresses.has(address));
    this.take();
    if (isAnyNew) this.announce(garpRepeat);
  }
}
