/*
 * Rough judgements about a command line, made without bash's parser, which only workers have. When
 * in doubt, a command counts as one that changes something.
 */

const QUOTED = /'[^']*'|"(?:[^"\\]|\\.)*"|\\.|(?<!\S)#.*/g;
const HERE_DOCUMENT = /(?<!<)<<-? *['"\\]?([\w.-]+)['"]?(.*)(?:\n(?:.*\n)*?\t*\1$)?/m;

const READERS = [
  'ls|ll|cat|less|more|head|tail|e?grep|wc|sort|uniq|cut|tr|awk|jq|column|base64|diff|echo|printf',
  'pwd|clear|history|man|help|which|type|whoami|id|date|uptime|uname|hostname$|env$|stat|df|du',
  'free|ps|top|ss|ping|dig|nslookup|nc|journalctl|sleep|true|exit|logout|jobs|test|sed(?!.* -i)',
  'curl(?!.* (?:-[a-zA-Z]*[XdoOT]|--(?:data|request|output)))|openssl x509(?!.* -out )',
  String.raw`(?:kubectl|k)(?: +(?:-n|--namespace) +\S+| +-\S+)* +(?:get|describe|logs|top|events` +
    '|explain|version|cluster-info|api-resources|api-versions|auth|diff|rollout history' +
    '|config (?:view|get-\\S+|current-context))',
  String.raw`etcd[cu]tl(?: +-w +\S+| +-\S+)* +(?:get|watch|version|endpoint|\w+ (?:list|status))`,
  'systemctl (?:status|cat|show|is-\\S+|list-\\S+)|crictl (?:ps|pods|images|logs|inspect\\w*|info)',
  'kubeadm (?:version|token list|certs check-expiration|upgrade plan)',
];
const READER = new RegExp(`^(?:sudo +|\\w+=\\S* +)*(?:${READERS.join('|')})(?: |$)`);
const SHELL_STATE =
  /^(?:(?:cd|export|unset|alias|source|\.|umask)(?: |$)|\w+=\S*$|\w+ *\(\)|function )/;
const INTERACTIVE = [
  /^(?:sudo +)?(?:vim?|nano|watch)(?: |$)/,
  /^(?:kubectl|k) (?:.* )?(?:edit|attach|-it|-ti)(?: |$)/,
  /^(?:bash|su|sudo)(?: -\w*)?$/,
];

export function quote(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Whether bash would prompt for another line. */
export function isUnfinished(text: string): boolean {
  const document = HERE_DOCUMENT.exec(text);
  if (document && !document[0].includes('\n')) return true;
  const bare = mask(text);
  const count = (pattern: RegExp): number => bare.match(pattern)?.length ?? 0;
  const opened = count(/(?:^|[;&|(]|\b(?:do|then|else) )\s*(?:for|while|until|if|case)\s|[{(]/gm);
  const closed = count(/(?:^|;)\s*(?:done|fi|esac)\b|[})]/gm);
  return opened > closed || /['"]|(?:\\|\||&&)\s*$/.test(bare);
}

/** The parts of a list such as `cd /tmp && ls` that later commands in the same shell depend on. */
export function findShellState(text: string): string[] {
  if (/^\w+ *\(\)|^function /.test(text)) return [text];
  return split(text, /&&|;|\n/g).filter((part) => SHELL_STATE.test(mask(part)));
}

/** Changes to the shell's own state, such as `cd`, count as read-only. */
export function isReadOnly(text: string): boolean {
  const [, remote] = /^ssh(?: +-\w+)* +[\w@.-]+ +([^]+)/.exec(text) ?? [];
  if (remote !== undefined) return isReadOnly(remote.replace(/^(['"])([^'"]*)\1/, '$2'));
  if (/^\w+ *\(\)|^function /.test(text)) return true;
  if (/>/.test(mask(text).replaceAll(/>&\d|> *\/dev\/null/g, ''))) return false;
  const isKnown = (part: string): boolean => READER.test(part) || SHELL_STATE.test(mask(part));
  return split(text, /&&|\|\|?|;|\n/g).every(isKnown);
}

export function needsTerminal(text: string): boolean {
  const bare = mask(text).replace(/^ssh(?: +-\w+)* +[\w@.-]+ +/, '');
  return (
    INTERACTIVE.some((form) => form.test(bare)) && !/ -- +(?!(?:\/bin\/)?(?:ba)?sh$)/.test(bare)
  );
}

function split(text: string, separator: RegExp): string[] {
  const parts: string[] = [];
  let from = 0;
  for (const { 0: found, index } of mask(text).matchAll(separator)) {
    parts.push(text.slice(from, index));
    from = index + found.length;
  }
  return [...parts, text.slice(from)].map((part) => part.trim()).filter(Boolean);
}

/** Blanks out quotes, substitutions and a here-document's body, and keeps every position. */
function mask(text: string): string {
  const blank = (part: string): string => '_'.repeat(part.length);
  return text
    .replace(HERE_DOCUMENT, (whole) => whole.replace(/\n[^]*/, blank))
    .replaceAll('\\\n', '  ')
    .replaceAll(QUOTED, blank)
    .replaceAll(/\$\([^()]*\)/g, blank);
}
