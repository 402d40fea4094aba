import type { Random } from '../../kernel/index.ts';

/** @see auth/simple_token.go `simpleTokenTTLDefault` */
const TTL_US = 300_000_000;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const LENGTH = 16;

/**
 * Session tokens issued at login. Tokens are replicated through Raft, but each member tracks their
 * expiry on its own.
 *
 * A token is 16 letters, a dot, and the index of the Raft entry that created it.
 *
 * @see etcd server/auth/simple_token.go
 */
export class SimpleTokens {
  readonly #tokens = new Map<string, { readonly username: string; endsAtUs: number }>();
  readonly #nowUs: () => number;

  constructor(nowUs: () => number) {
    this.#nowUs = nowUs;
  }

  assign(token: string, username: string): void {
    this.#tokens.set(token, { username, endsAtUs: this.#nowUs() + TTL_US });
  }

  /** Returns the token's user and renews its TTL, or undefined if it is unknown or expired. */
  userOf(token: string): string | undefined {
    const found = this.#tokens.get(token);
    if (found === undefined) return undefined;
    if (this.#nowUs() > found.endsAtUs) {
      this.#tokens.delete(token);
      return undefined;
    }
    found.endsAtUs = this.#nowUs() + TTL_US;
    return found.username;
  }

  invalidateUser(username: string): void {
    for (const [token, of] of this.#tokens)
      if (of.username === username) this.#tokens.delete(token);
  }

  clear(): void {
    this.#tokens.clear();
  }
}

export function makeTokenPrefix(random: Random): string {
  let prefix = '';
  while (prefix.length < LENGTH) prefix += LETTERS[random.int(0, LETTERS.length)]!;
  return prefix;
}

/** Returns the index of the Raft entry that created a token, or undefined if it is malformed. */
export function tokenIndex(token: string): number | undefined {
  const [, index, ...rest] = token.split('.');
  return index !== undefined && rest.length === 0 && /^\d+$/.test(index)
    ? Number(index)
    : undefined;
}
