/** Lines that look like table rows but should wrap, because their important text is at the end. */
const MESSAGES = [
  // klog, the journal and timestamped logs
  /\b[IWEF]\d{4} \d\d:\d\d:\d\d/,
  /^(?:[A-Z][a-z]{2} [ \d]\d |\d{4}[-/]\d\d[-/]\d\d[T ])\d\d:\d\d/,
  // Events, from `kubectl get events` or `kubectl describe`
  /\s(?:Normal|Warning) {2,}[A-Z]/,
  // A node's conditions, from `kubectl describe`
  /\s(?:True|False|Unknown) {2,}[A-Z][a-z]{2}, \d/,
  // A commented rule from `iptables -L`
  / \/\* /,
  /^(?:error\b|warning:|\{)/i,
];

/** Whether a line of output belongs to a table, and so shouldn't wrap as text does. */
export function isTableRow(line: string): boolean {
  if (/^(?:\+-|\| )/.test(line)) return true;
  const gaps = line.match(/\S(?: {2}|\t)\s*(?=\S)/g) ?? [];
  return gaps.length >= 2 && !MESSAGES.some((pattern) => pattern.test(line));
}
