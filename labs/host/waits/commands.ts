import { parseDuration as parseGoDuration } from '../../cluster/flags/duration.ts';
import { HOUR, SECOND } from '../../cluster/kernel/index.ts';
import { parseDuration } from '../../shell/procps/duration.ts';

export interface WaitRule {
  /** How long the command runs at normal speed before fast-forwarding, in case it ends quickly. */
  readonly graceUs: number;
  /** The longest that the command can run, if its arguments set a duration or a timeout. */
  readonly limitUs: number | undefined;
  /** True if the command always runs for the whole of `limitUs`, as `sleep` does. */
  readonly isExact: boolean;
}

const SLEEP_MIN_US = 5 * SECOND;
/** A longer `sleep` is assumed to be meant to block forever, so it isn't fast-forwarded. */
const SLEEP_MAX_US = HOUR;

/** Clients that exit without user input. If one runs for long, it's waiting on a server. */
const CLIENTS = new Set([
  'kubectl',
  'etcdctl',
  'crictl',
  'systemctl',
  'curl',
  'wget',
  'dig',
  'nslookup',
  'host',
]);
const ENDLESS_VERBS =
  /^(attach|debug|edit|elect|exec|keep-alive|lock|port-forward|proxy|txn|watch)$/;
const STREAMING_FLAGS = /^-[A]?wA?$|^-(i|it|ti)$|^--(watch|follow|stdin|interactive)/;
const STREAMING_URL = /[?&](watch|follow)=|\/watch\b/;
const STDIN = /(^|=|@|^-f)(-|\/dev\/stdin)$/;

export const TIMEOUT_RULE: WaitRule = { graceUs: 2 * SECOND, limitUs: undefined, isExact: false };

export function programOf(argv: readonly string[]): string {
  return argv[0]?.replace(/^.*\//, '') ?? '';
}

/** Returns undefined for a command that is short, interactive, endless or unknown. */
export function classifyCommand(argv: readonly string[]): WaitRule | undefined {
  const program = programOf(argv);
  const args = argv.slice(1);
  if (program === 'sleep') {
    const limitUs = args.reduce((sum, arg) => sum + (parseDuration(arg) ?? Infinity), 0);
    const isWait = limitUs >= SLEEP_MIN_US && limitUs <= SLEEP_MAX_US;
    return isWait ? { graceUs: 0, limitUs, isExact: true } : undefined;
  }
  if (program === 'kubeadm') return classifyKubeadm(args);
  if (!CLIENTS.has(program)) return undefined;
  if (program === 'kubectl') return classifyKubectl(args);
  return isEndless(program, args) ? undefined : TIMEOUT_RULE;
}

/**
 * kubeadm runs at normal speed for ten seconds, so that the reader sees the components start. It
 * isn't fast-forwarded at all if it may be waiting at a confirmation prompt.
 */
function classifyKubeadm(args: readonly string[]): WaitRule | undefined {
  const mayAsk = args.includes('reset') || args.includes('apply');
  const isConfirmed = args.some((arg) => /^(-f|-y|--force|--yes)$/.test(arg));
  return mayAsk && !isConfirmed ? undefined : { ...TIMEOUT_RULE, graceUs: 10 * SECOND };
}

function classifyKubectl(args: readonly string[]): WaitRule | undefined {
  if (args.includes('--')) {
    return classifyCommand(args.slice(args.indexOf('--') + 1)) && TIMEOUT_RULE;
  }
  const isWait = args.includes('wait');
  const isRollout = args.includes('rollout') && args.includes('status');
  if (!isRollout && isEndless('kubectl', args)) return undefined;
  const timeout = /--timeout[= ](\S+)/.exec(args.join(' '))?.[1] ?? (isWait ? '30s' : '0');
  const limitUs = parseGoDuration(timeout) ?? 0;
  const graceUs = isWait || isRollout ? SECOND : TIMEOUT_RULE.graceUs;
  return { graceUs, limitUs: limitUs > 0 ? limitUs : undefined, isExact: false };
}

function isEndless(program: string, args: readonly string[]): boolean {
  const has = (pattern: RegExp): boolean => args.some((arg) => pattern.test(arg));
  if (has(STREAMING_URL)) return true;
  if (program === 'wget') return false;
  if (has(STDIN) || has(ENDLESS_VERBS)) return true;
  // Without a value, `etcdctl put KEY` reads one from the terminal.
  if (program === 'etcdctl') return args.at(-2) === 'put';
  if (program === 'curl') return false;
  return has(STREAMING_FLAGS) || (args.includes('logs') && has(/^-p?f/));
}
