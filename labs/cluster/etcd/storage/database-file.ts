import type { Database } from './database.ts';
import { sha256 } from '../../encoding/sha256.ts';

/**
 * A database file's length is a multiple of `SECTOR`. So if a snapshot is `CHECKSUM` characters
 * longer than such a multiple, it ends in a checksum.
 */
const SECTOR = 512;
const CHECKSUM = 32;
const PAGE = 4_096;

/**
 * Serializes a database as one line of JSON instead of bbolt pages, padded with spaces to the size
 * that etcd's file would have.
 */
export function formatDatabase(database: Database): string {
  const text = `${JSON.stringify(database)}\n`;
  const pages = Math.ceil(Math.max(text.length, database.size) / PAGE);
  return text.padEnd(pages * PAGE);
}

/** Returns undefined if the text isn't a valid database. */
export function parseDatabase(text: string): Database | undefined {
  const end = text.indexOf('\n');
  if (!text.startsWith('{"') || end < 0) return undefined;
  try {
    return JSON.parse(text.slice(0, end)) as Database;
  } catch {
    return undefined;
  }
}

/** The 32-character SHA-256 appended to a snapshot. See v3rpc/maintenance.go `Snapshot`. */
export function checksumOf(database: string): string {
  return sha256(new TextEncoder().encode(database));
}

/** Splits a snapshot into its database and optional checksum. See etcdutl `hasChecksum`. */
export function splitSnapshot(text: string): {
  readonly database: string;
  readonly checksum: string | undefined;
} {
  if (text.length % SECTOR !== CHECKSUM) return { database: text, checksum: undefined };
  return { database: text.slice(0, -CHECKSUM), checksum: text.slice(-CHECKSUM) };
}
