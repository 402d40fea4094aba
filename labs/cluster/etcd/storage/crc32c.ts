/** The CRC-32C (Castagnoli) polynomial, bit-reversed. */
const CASTAGNOLI = 0x82f63b78;

const table = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ CASTAGNOLI : crc >>> 1;
  return crc >>> 0;
});

/** An incremental CRC-32C, the checksum that etcd uses for its hashes. */
export class Crc32c {
  #state = 0xffffffff;

  feed(bytes: ArrayLike<number>): void {
    let crc = this.#state;
    for (let at = 0; at < bytes.length; at++) crc = (crc >>> 8) ^ table[(crc ^ bytes[at]!) & 0xff]!;
    this.#state = crc;
  }

  get sum(): number {
    return (this.#state ^ 0xffffffff) >>> 0;
  }
}
