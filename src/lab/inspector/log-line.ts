const KLOG_HEADER = /^([IWEF])\d{4} (\d\d:\d\d:\d\d)\.\d+ +\d+ \S+\] /;
const ETCD_JSON = /^\{"level":"(\w+)","ts":"[^"T]*T([\d:]{8}).*?"msg":"((?:[^"\\]|\\.)*)"/;
const ETCD_ERROR = /"error":"((?:[^"\\]|\\.)*)"/;
const LEVELS: Readonly<Record<string, string>> = { I: 'info', W: 'warn', E: 'error', F: 'fatal' };

/** Reduces klog and etcd lines to time, level and message, so that several fit in the panel. */
export function shortenLogLine(line: string): string {
  const etcd = ETCD_JSON.exec(line);
  if (!etcd)
    return line.replace(
      KLOG_HEADER,
      (_, level: string, time: string) => `${time} ${LEVELS[level]} `,
    );
  const [, level, time, message] = etcd;
  const error = ETCD_ERROR.exec(line)?.[1];
  return `${time} ${level} ${message}${error ? `: ${error}` : ''}`;
}
