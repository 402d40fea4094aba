export interface PingStats {
  sent: number;
  errors: number;
  readonly timesUs: number[];
}

/** Formats a duration in milliseconds, with fewer decimals as it grows: `0.412`, `12.3`, `120`. */
export function formatTime(us: number): string {
  const places = us >= 100_000 ? 0 : us >= 10_000 ? 1 : us >= 1_000 ? 2 : 3;
  return (Math.floor(us) / 1_000).toFixed(places);
}

/** The closing statistics. Source: ping_common.c `finish` */
export function formatSummary(name: string, { errors, sent, timesUs }: PingStats, tookUs: number) {
  const lost = Math.floor(((sent - timesUs.length) * 100) / Math.max(1, sent));
  const parts = [
    `${sent} packets transmitted`,
    `${timesUs.length} received`,
    ...(errors > 0 ? [`+${errors} errors`] : []),
    `${lost}% packet loss`,
    `time ${Math.floor(tookUs / 1_000)}ms`,
  ];
  const head = `\n--- ${name} ping statistics ---\n${parts.join(', ')}\n`;
  if (timesUs.length === 0) return `${head}\n`;
  const mean = timesUs.reduce((sum, time) => sum + time, 0) / timesUs.length;
  const squares = timesUs.reduce((sum, time) => sum + time * time, 0) / timesUs.length;
  const deviation = Math.sqrt(Math.max(0, squares - mean * mean));
  const figures = [
    timesUs.reduce((a, b) => Math.min(a, b)),
    mean,
    timesUs.reduce((a, b) => Math.max(a, b)),
    deviation,
  ];
  const text = figures.map((us) => (Math.floor(us) / 1_000).toFixed(3)).join('/');
  return `${head}rtt min/avg/max/mdev = ${text} ms\n`;
}
