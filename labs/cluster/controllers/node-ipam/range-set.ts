import {
  addressAt,
  formatRange,
  isInRange,
  parseRange,
  sizeOfRange,
  type AddressRange,
} from '../../kernel/index.ts';

/**
 * Allocates equal-sized subnets of a CIDR range. Allocation is round-robin, so a released subnet
 * isn't reused right away.
 *
 * Source: pkg/controller/nodeipam/ipam/cidrset/cidr_set.go
 */
export class RangeSet {
  readonly #whole: AddressRange;
  readonly #prefixLength: number;
  readonly #used = new Set<string>();
  #next = 0;

  constructor(whole: AddressRange, prefixLength: number) {
    this.#whole = whole;
    this.#prefixLength = prefixLength;
  }

  /** Returns the next free subnet, such as `10.244.1.0/24`, or undefined if none is left. */
  allocate(): string | undefined {
    const size = sizeOfRange({ ...this.#whole, prefixLength: this.#prefixLength });
    const count = sizeOfRange(this.#whole) / size;
    for (let tries = 0; tries < count; tries++) {
      const address = addressAt(this.#whole, this.#next * size);
      this.#next = (this.#next + 1) % count;
      const part = formatRange({ address, prefixLength: this.#prefixLength });
      if (this.#used.has(part)) continue;
      this.#used.add(part);
      return part;
    }
    return undefined;
  }

  /** Marks a subnet as in use. Returns false if it isn't one of this range's subnets. */
  occupy(part: string): boolean {
    if (!this.#contains(part)) return false;
    this.#used.add(part);
    return true;
  }

  isFree(part: string): boolean {
    return this.#contains(part) && !this.#used.has(part);
  }

  release(part: string): void {
    this.#used.delete(part);
  }

  #contains(part: string): boolean {
    const range = parseRange(part);
    return range?.prefixLength === this.#prefixLength && isInRange(range.address, this.#whole);
  }
}
