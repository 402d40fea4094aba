import type { Files } from './mounted-files.ts';

/**
 * Looks a hostname up in `/etc/hosts`, and returns undefined if it isn't there. IP addresses are
 * returned unchanged.
 */
export function resolveHostName(files: Pick<Files, 'read'>, name: string): string | undefined {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return name;
  if (name === 'localhost') return '127.0.0.1';
  for (const line of (files.read('/etc/hosts') ?? '').split('\n')) {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (address && names.includes(name)) return address;
  }
  return undefined;
}
