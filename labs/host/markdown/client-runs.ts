/* Says, for a client that a check ran, whether it got an answer and what kind of thing it asked. */
import type { Process } from '../../cluster/kernel/index.ts';
import { baseName } from '../../cluster/machine/index.ts';
import type { SshView } from '../../shell/ssh/ssh.ts';

export interface ClientRun {
  readonly process: Process;
  /** How its latest connection attempt went. */
  connection: 'none' | 'failed' | 'open';
  /** The HTTP status of its latest request, once there is one. */
  status: number | undefined;
}

/**
 * - `question`: it also exits with an error if the answer is no, as `kubectl get pod NAME` does.
 * - `attempt`: an error means only that it didn't work, as for `curl URL`.
 * - `health`: an attempt whose whole answer is whether the server is up.
 */
export type Asked = 'question' | 'attempt' | 'health';

/** A client that has no answer to its question. `unsent` is usually a mistake in the command. */
export interface Silence {
  readonly command: string;
  readonly reason: 'unreachable' | 'denied' | 'unsent' | 'unknown-type';
}

/** Source: curl(1), for errors in DNS, TCP and TLS, timeouts, and empty or cut-off replies */
const CURL_CODES = [6, 7, 18, 28, 35, 52, 55, 56, 58, 60, 77];
const DIG_NO_REPLY = 9;
const SSH_FAILED = 255;
const DENIED = [401, 403];
const HEALTH = /\/(?:healthz?|livez|readyz)(?: |$)|^etcdctl endpoint health\b/;
/** A command that's run elsewhere only to see whether that's possible. */
const TRIVIAL_COMMAND = /^(?:true|:|exit(?: 0)?|date|hostname|uptime|whoami|echo(?: \w+)?)$/;
const REMOTE_COMMAND = /^(?:ssh (?:-[oilpFJ] \S+ |-\S+ )*[^-\s]\S*|kubectl exec .*? --) (.*)/s;
const KUBECTL_QUESTIONS = [
  /^kubectl (?:get|describe) [^-\s]\S*(?: [^-]|\/)/,
  /^kubectl (?:auth|diff|wait|rollout status)\b/,
  /^kubectl .* --(?:(?:as|as-group|dry-run|filename)=|raw=\/apis?\/)/,
];
const ETCDCTL_QUESTION = /^etcdctl (?:user|role|lease) /;
/** What makes each client give up within a check's limit. */
const TIME_LIMITS = new Map([
  ['kubectl', '--request-timeout=2s'],
  ['etcdctl', '--command-timeout=2s'],
  ['curl', '-m 2'],
  ['wget', '-T 2 -t 1'],
  ['ssh', '-o ConnectTimeout=2'],
  ['nc', '-w 2'],
]);

export function adviseTimeLimit(command: string): string {
  const flag = TIME_LIMITS.get(command.split(' ')[0]!);
  return flag ? `add \`${flag}\`` : 'put `timeout 2` before it';
}

export function describeRun({ process }: ClientRun): string {
  const [path = '', ...words] = process.command;
  return [baseName(path), ...words].join(' ');
}

export function findSilence(run: ClientRun): Silence {
  const command = describeRun(run);
  if (DENIED.includes(run.status ?? 0)) return { command, reason: 'denied' };
  const isUnsent =
    command.startsWith('kubectl ') && run.connection === 'none' && Boolean(run.process.exit?.code);
  return { command, reason: isUnsent ? 'unsent' : 'unreachable' };
}

export function isUnanswered(run: ClientRun): boolean {
  const { connection, process, status } = run;
  const { code, signal } = process.exit ?? {};
  if (code === 0 || signal === 'SIGPIPE') return false;

  const text = describeRun(run);
  // `timeout` ends a client, or leaves it behind if a shell is in between.
  const isCutOff = code === undefined || signal !== undefined;
  const hasAnswer = status !== undefined && status < 500 && status !== 429;
  switch (text.split(' ')[0]) {
    case 'kubectl':
      return !text.startsWith('kubectl config ') && (!hasAnswer || DENIED.includes(status));
    case 'etcdctl':
      return isCutOff || ETCDCTL_QUESTION.test(text) ? !hasAnswer : true;
    case 'curl':
      return isCutOff ? !hasAnswer : CURL_CODES.includes(code) || (status ?? 0) >= 500;
    case 'wget':
      return !hasAnswer;
    case 'ssh':
      return code === SSH_FAILED || !(process.readView() as SshView | undefined)?.session;
    case 'crictl':
      return /^crictl (?:ps|pods|images|info|stats)\b/.test(text);
    case 'dig':
      return code === DIG_NO_REPLY;
    default:
      return code !== undefined && connection === 'failed';
  }
}

export function classifyRun(run: ClientRun): Asked {
  const text = describeRun(run);
  const remote = REMOTE_COMMAND.exec(text)?.[1];
  // The server did say no, which is all that `! kubectl --as=bob get pods` wants to know.
  if (DENIED.includes(run.status ?? 0)) return 'attempt';
  if (remote !== undefined) return TRIVIAL_COMMAND.test(remote) ? 'attempt' : 'question';
  if (HEALTH.test(text)) return 'health';
  const isQuestion = [...KUBECTL_QUESTIONS, ETCDCTL_QUESTION].some((form) => form.test(text));
  return isQuestion ? 'question' : 'attempt';
}
