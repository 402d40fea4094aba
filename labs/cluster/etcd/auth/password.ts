import { sleep, type Process, type Task } from '../../kernel/index.ts';
import { sha1IdOfText } from '../membership/sha1.ts';

/** The measured duration of bcrypt at cost 10, which etcd uses. */
const BCRYPT_US = 60_000;
const SALT_DIGITS = 16;

/**
 * Hashes a salted password. Uses SHA-1 instead of bcrypt, but takes as long as bcrypt would.
 *
 * @returns `salt.hash`, both in hex.
 */
export function* hashPassword(process: Process, password: string): Task<string> {
  yield* sleep(BCRYPT_US);
  const salt = process.random.hex(SALT_DIGITS);
  return `${salt}.${sha1IdOfText(salt + password)}`;
}

/** Verifies a password against its hash. Takes as long as hashing. */
export function* verifyPassword(hashed: string, password: string): Task<boolean> {
  yield* sleep(BCRYPT_US);
  const [salt = '', hash] = hashed.split('.');
  return hash === sha1IdOfText(salt + password);
}
