import { calendarTime, SECOND } from '../../cluster/kernel/index.ts';
import type { FileStatus } from '../../cluster/machine/files.ts';

/** Formats a file's type and permissions, such as `-rw-r--r--`. */
export function formatMode({
  kind,
  mode,
  target,
}: Pick<FileStatus, 'kind' | 'mode' | 'target'>): string {
  const letters = [...'rwxrwxrwx'].map((letter, index) => (mode & (0o400 >> index) ? letter : '-'));
  return (kind === 'directory' ? 'd' : target === undefined ? '-' : 'l') + letters.join('');
}

/** Formats a size as `512`, `4.0K` or `12M`, rounding up like GNU's `-h`. */
export function formatSize(bytes: number): string {
  const units = ['', 'K', 'M', 'G', 'T'];
  let size = bytes;
  let unit = 0;
  while (size >= 1_024 && unit < units.length - 1) {
    size /= 1_024;
    unit++;
  }
  if (unit === 0) return String(bytes);
  const tenths = Math.ceil(size * 10);
  const text = tenths < 100 ? (tenths / 10).toFixed(1) : String(Math.ceil(size));
  return `${text}${units[unit]!}`;
}

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const HALF_YEAR_US = 15_778_476 * SECOND;

/**
 * Formats a time as `Nov 12 08:00`. Old (over six months) and future times show the year instead.
 */
export function formatTime(atUs: number, wallUs: number): string {
  const { month, day, hour, minute, year } = calendarTime(atUs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const isRecent = atUs <= wallUs && wallUs - atUs < HALF_YEAR_US;
  const rest = isRecent ? `${two(hour)}:${two(minute)}` : ` ${year}`;
  return `${months[month - 1]!} ${String(day).padStart(2)} ${rest}`;
}
