import {
  addressAt,
  isInRange,
  offsetIn,
  sizeOfRange,
  type AddressRange,
} from '../../kernel/index.ts';
import type { FileSystem } from '../../machine/index.ts';

const LAST = 'last_reserved_ip.0';

/**
 * The host-local IPAM plugin. It allocates pod IPs round-robin, so a released address is reused
 * last. Each allocation is a file named after the IP and containing the sandbox ID, so allocations
 * survive a reboot.
 *
 * Source: containernetworking/plugins plugins/ipam/host-local: allocator.go, disk/backend.go
 */
export class HostLocal {
  readonly #files: FileSystem;
  readonly #folder: string;

  constructor(files: FileSystem, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  /**
   * Allocates a free IP address to the sandbox `id`.
   *
   * @param choose Given the next free address, returns the one to use. It may pick another free
   * one.
   * @returns The plugin's error message if all addresses are taken.
   */
  reserve(
    range: AddressRange,
    gateway: string,
    id: string,
    choose: (next: string, isFree: (address: string) => boolean) => string = (next) => next,
  ): { address: string } | string {
    const files = this.#files;
    files.makeDirectory(this.#folder, true);
    const last = files.read(this.#path(LAST)) ?? '';
    // Exclude the network and broadcast addresses.
    const count = sizeOfRange(range) - 2;
    const before = last !== '' && isInRange(last, range) ? offsetIn(range, last) : 0;
    const isFree = (address: string): boolean => {
      const offset = offsetIn(range, address);
      const isValid = offset >= 1 && offset <= count && addressAt(range, offset) === address;
      return isValid && address !== gateway && !files.isFile(this.#path(address));
    };
    for (let step = 0; step < count; step++) {
      const next = addressAt(range, ((before + step) % count) + 1);
      if (!isFree(next)) continue;
      const address = choose(next, isFree);
      files.write(this.#path(address), `${id}\r\neth0`);
      files.write(this.#path(LAST), address);
      return { address };
    }
    const all = `${addressAt(range, 1)}-${addressAt(range, count)}`;
    return `failed to allocate for range 0: no IP addresses available in range set: ${all}`;
  }

  release(address: string, id: string): void {
    const path = this.#path(address);
    if (this.#files.read(path)?.startsWith(id)) this.#files.remove(path);
  }

  #path(name: string): string {
    return `${this.#folder}/${name}`;
  }
}
