/** Formats simulated time as `mm:ss.sss`, for events that are only milliseconds apart. */
export function formatMoment(atUs: number): string {
  const thousandths = String(Math.floor(atUs / 1_000) % 1_000).padStart(3, '0');
  return formatClock(atUs).replace(/\d$/, thousandths);
}

/** Formats simulated time as `mm:ss.s`, or `h:mm:ss.s` after the first hour. */
export function formatClock(atUs: number): string {
  const tenths = Math.floor(atUs / 100_000);
  const seconds = Math.floor(tenths / 10);
  const pad = (value: number): string => String(value).padStart(2, '0');
  const hours = Math.floor(seconds / 3_600);
  const clock = `${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}.${tenths % 10}`;
  return hours === 0 ? clock : `${hours}:${clock}`;
}

/** Like `formatClock`, in whole seconds. */
export function formatSeconds(atUs: number): string {
  return formatClock(atUs).slice(0, -2);
}
