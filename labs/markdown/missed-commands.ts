/*
 * Warns about commands that aren't run. These guesses never change what a file means, so unlike
 * those in commands.ts, they can be improved in any release.
 */
import { PROMPT, startsWithClusterTool } from './commands.ts';
import { INCLUDING_TAB, NOT_INCLUDED } from './containers.ts';
import type { CodeElement, Element } from './elements.ts';
import type { Command, Warning } from './markdown-lab.ts';
import type { BlockContents } from './settings/apply.ts';

const PROGRAMS = new Set(
  `ansible ansible-playbook apk apt apt-cache apt-get apt-mark argocd awk aws az base64 bash brew
  calicoctl cat cd cfssl chmod chown cilium clusterctl cp crictl ctr curl df diff dig dmesg dnf
  docker dpkg du echo eksctl etcdctl etcdutl eval export find flux free gcloud git grep gzip head
  helm hostnamectl ip iptables iptables-save istioctl journalctl jq k kill killall kops kubeadm
  kubectl kubeone kustomize less ln ls lsblk lsof make minikube mkdir modprobe mount mv nano nc
  nerdctl netstat nslookup oc openssl ping pip pkill podman printf ps python python3 reboot rm rpm
  rsync scp sed sh shutdown sleep snap source ss ssh su swapoff sysctl systemctl tail talosctl tar
  tcpdump tee terraform touch umount uname unset unzip velero vi vim watch wget yq yum
  zypper`.split(/\s+/),
);
/** Prompts that count only if the settings list them, such as `cp-1#`, `%` and `PS C:\>`. */
const OTHER_PROMPT = /^(?:\[[^\]]*\] ?[$#]|[\w.@:~/-]+ ?[$#%]|PS[^>]*>|\w*>|[%❯➜]) +/;
const SHELL_SYNTAX = new RegExp(
  String.raw`^(?:sudo \S|\./[\w/.-]+(?:\.sh$| [\w-])|\w+="?\$\(|for \w+ in .*; *do|` +
    String.raw`[a-z][\w-]*(?: [a-z][\w-]*){0,3} --?[a-z])`,
);
/** Whole commands whose first word or spacing could also be a table's. */
const OTHER_COMMAND = new RegExp(
  String.raw`^(?:hostname|uptime|date|whoami|free|service \S+ (?:(?:re)?start|stop|status)|` +
    String.raw`(?:kubectl|kubeadm|etcdctl|crictl|systemctl)\s{2,}[a-z-]+(?: \S+)+|` +
    String.raw`[\w/.-]+\.sh\s+(?!is )[a-z-]+(?: \S+)*)$`,
);
/** After a program's name, these mark a table, a setting or a sentence. */
const NOT_ARGUMENTS =
  /^(?: {2,}[^\s-]|\t| [=:{(]| (?:is|are|was|has|the|sure|version:|v?\d+\.\d+\.\d+(?!\.))(?!\w))/;
/** What apt prints after a package's name: a row of versions, or a sentence. */
const PACKAGE_STATUS = /^ +\| +\d|^(?: [a-z]+){3,}\.$/;
/** Scripts in a manifest or a program aren't for the reader to type. */
const DATA_LANGUAGE =
  /^(?:ya?ml|json|toml|ini|hcl|tf|go|python|py|[jt]s|javascript|dockerfile|diff|promql|mermaid)\b/i;
const CODE_SHORTCODE =
  /\{\{[<%] *(?:highlight +"?|tab\b[^{}]*lang="?)(?:sh|bash|shell|zsh|console)\b/;
const SENTENCE = /`|\]\(|\w[.,:?](?: |$)| (?:an?|the|of|to|is|not|can|will|you|that|and) \w/;
const INLINE_LEAD =
  /(?:[:：—→]\*{0,2}|\b(?:run|execute|with|using|via|then|and)|^(?:[-+*]|\d+[.)])(?: \[.\])?)$/i;
const FRAGMENT =
  /…|\.{3}|^(?:kubectl|kubeadm|etcdctl|systemctl|helm) (?!version|cluster-|daemon-)\S+$/;
const LEAD_LENGTH_MAX = 200;
const LISTED_LINES_MAX = 10;

export function mightBeCommand(line: string): boolean {
  const code = line.trim();
  if (PROMPT.test(code)) return /^[^#]/.test(code.replace(PROMPT, ''));
  const text = code.replace(OTHER_PROMPT, '');
  const command = text.replace(/^(?:\w+=\S* +)*(?:\/[\w/]*bin\/(?=\S+ ))?/, '');
  const [program = ''] = command.split(/\s/, 1);
  if (OTHER_COMMAND.test(command)) return true;
  if (!PROGRAMS.has(program))
    return [text, command].some((one) => SHELL_SYNTAX.test(one)) || startsWithClusterTool(text);
  if (program === command) return /^(?:reboot|ls|df|su|dmesg|lsblk|iptables-save)$/.test(program);
  const rest = command.slice(program.length);
  return !NOT_ARGUMENTS.test(rest) && !(program.startsWith('kube') && PACKAGE_STATUS.test(rest));
}

/** One warning for all the lines of a block that look like commands, but count as output. */
export function findMissedCommands(element: CodeElement, contents: BlockContents): Warning[] {
  const { code, codeLine, info } = element;
  const commands = [...contents.blocks.flatMap((block) => block.commands), ...contents.manualSteps];
  const lines = code.split('\n');
  const hasPrompts = lines.some((text) => PROMPT.test(text));
  for (const { line, text } of commands) {
    lines.fill('', line - codeLine, line - codeLine + text.split('\n').length);
  }
  for (const line of contents.outputLines) lines[line - codeLine] = '';
  const isData = DATA_LANGUAGE.test(info) || code.startsWith('apiVersion:');
  const isMissed = (text: string): boolean => {
    if (isData) return /^\S/.test(text) && !text.startsWith('export') && mightBeCommand(text);
    // Next to unprompted commands, `# kubectl …` was commented out. Otherwise, it's root's prompt.
    const typed = text.replace(/^\s*# /, '');
    const isRoot = commands.length === 0 || (hasPrompts && startsWithClusterTool(typed));
    return mightBeCommand(isRoot ? typed : text);
  };
  // A program's output may suggest the next command, indented below a sentence.
  const isSuggested = (at: number): boolean =>
    commands.length > 0 &&
    /^\s/.test(lines[at]!) &&
    /^[A-Z].* .*:$/.test(lines.slice(0, at).findLast((text) => text.trim()) ?? '');
  const [line, ...others] = lines.flatMap((text, at) =>
    isMissed(text) &&
    !isSuggested(at) &&
    !(lines[at - 1]?.endsWith('\\') && isMissed(lines[at - 1]!))
      ? codeLine + at
      : [],
  );
  if (line === undefined) return [];
  const advice = adviseOn(element, lines[line - codeLine]!, commands.length > 0);
  return [
    { line, message: `This looks like a command, but isn’t run. ${advice}${formatOthers(others)}` },
  ];
}

function adviseOn({ codeLine, line }: CodeElement, text: string, hasCommands: boolean): string {
  if (text.trim().startsWith('#')) return '`#` starts a comment here. If it’s a prompt, use `$`.';
  if (OTHER_PROMPT.test(text.trim()) && !PROMPT.test(text)) {
    return 'Its prompt isn’t recognized. Use `$`, or run `quorate adapt`.';
  }
  if (hasCommands) return 'Other lines in its block have a prompt, so give it one too.';
  if (codeLine === line) return 'Put it in a ```sh block, or run `quorate adapt`.';
  return 'Start its block with ```sh, or with ```sh skip if that’s intended.';
}

function formatOthers(lines: readonly number[]): string {
  if (lines.length === 0) return '';
  const listed = lines.slice(0, LISTED_LINES_MAX).join(', ');
  const more =
    lines.length > LISTED_LINES_MAX ? ` and ${lines.length - LISTED_LINES_MAX} more` : '';
  return ` The same goes for ${lines.length === 1 ? 'line' : 'lines'} ${listed}${more}.`;
}

/**
 * Finds commands that Markdown takes for prose: those in a docs site's tabs and shortcodes, and
 * those that lack a fence or the blank line before indented code.
 *
 * @param lines the whole file, with its frontmatter emptied
 * @param contained the code that the file would have with `quorate:` settings
 */
export function findCommandsInProse(
  lines: readonly string[],
  elements: readonly Element[],
  contained: readonly CodeElement[],
): Warning[] {
  const prose = keepProse(lines, elements);
  const warnings: Warning[] = [];
  for (const { code, codeLine, endLine, line } of contained) {
    const at = code
      .split('\n')
      .findIndex(
        (text, offset) =>
          prose[codeLine - 1 + offset]?.trim() &&
          (mightBeCommand(text) || CODE_SHORTCODE.test(lines[line - 1]!)),
      );
    prose.fill('', line - 1, endLine);
    const message = 'This code is in a tab or a shortcode, so it isn’t run. Run `quorate adapt`.';
    if (at !== -1) warnings.push({ line: codeLine + at, message });
  }
  const found = prose.map(
    (text, at) =>
      CODE_SHORTCODE.test(text) || isCommandInProse(text.replace(/^> ?/, ''), prose[at - 1] ?? ''),
  );
  for (const [at, text] of lines.entries()) {
    const message = 'This tab includes another file, whose commands aren’t run. Paste them here.';
    if (prose[at] && (INCLUDING_TAB.test(text) || text.endsWith(NOT_INCLUDED)))
      warnings.push({ line: at + 1, message });
  }
  for (const at of found.keys()) {
    const message = 'This looks like a command, but isn’t run. Put it in a ```sh block.';
    if (found[at] && !found[at - 1]) warnings.push({ line: at + 1, message });
  }
  return warnings;
}

function keepProse(lines: readonly string[], elements: readonly Element[]): string[] {
  const prose = [...lines];
  for (const { endLine, kind, line } of elements) {
    if (kind !== 'label') prose.fill('', line - 1, endLine);
  }
  return prose;
}

/** Finds the whole commands in inline code, unless the text warns against them. */
export function findInlineCommands(
  lines: readonly string[],
  elements: readonly Element[],
): Command[] {
  return keepProse(lines, elements).flatMap((line, at) =>
    [...line.matchAll(/`([^`]+)`/g)].flatMap(({ 1: text = '', index }) => {
      const lead = line.slice(Math.max(0, index - LEAD_LENGTH_MAX), index).trim();
      const isStep =
        (startsWithClusterTool(text) || INLINE_LEAD.test(lead)) &&
        !/\b(?:never|do not|don.t|avoid)\b/i.test(lead);
      const isWhole = text.includes(' ') && !FRAGMENT.test(text) && mightBeCommand(text);
      return isStep && isWhole ? { line: at + 1, text } : [];
    }),
  );
}

/** The adapter doesn't change a file that has settings. */
export function withoutAdaptAdvice({ line, message }: Warning): Warning {
  return {
    line,
    message: message.replace('run `quorate adapt`', 'add it to the `quorate:` settings'),
  };
}

/** A sentence can wrap before a word such as "find" or "kubectl", so that alone isn't enough. */
function isCommandInProse(text: string, previous: string): boolean {
  const isStart = /(?:^|[:>}"*])$/.test(previous.trim());
  if (!isStart || SENTENCE.test(text.replace(PROMPT, ''))) return false;
  const isSetOff = /^(?:\s{2}|\t)/.test(text) || PROMPT.test(text) || startsWithClusterTool(text);
  return isSetOff && mightBeCommand(text);
}
