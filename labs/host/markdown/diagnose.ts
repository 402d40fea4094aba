/* Works out why a runbook's command failed, and what its author can do about it. */
import { isPromQl } from '../../markdown/promql.ts';
import type { Outcome } from '../player/index.ts';
import type { UnsetVariable } from './unset-variables.ts';

export interface HostFacts {
  readonly name: string;
  readonly has: (kind: 'program' | 'unit' | 'file', name: string) => boolean;
}

export interface PastCommand {
  readonly line: number;
  readonly host: string;
  readonly text: string;
}

export interface Evidence {
  readonly text: string;
  /** Where the command ran, which after `ssh HOST` isn't the terminal's own host. */
  readonly host: string;
  readonly outcome: Outcome;
  readonly output: string;
  readonly unset: readonly UnsetVariable[];
  /** Whether the line above looked like sample output. */
  readonly followsOutput: boolean;
  readonly hosts: readonly HostFacts[];
  /** The commands that have succeeded so far, including the setup. */
  readonly history?: readonly PastCommand[];
  /** If so, the fix belongs in its `quorate:` settings. */
  readonly isAdapted?: boolean;
}

export type Cause =
  | 'interactive'
  | 'prompt'
  | 'output'
  | 'placeholder'
  | 'variable'
  | 'unknown-host'
  | 'wrong-host'
  | 'tool'
  | 'not-ready'
  | 'image'
  | 'assumed'
  | 'usage'
  | 'unsupported';

export interface Diagnosis {
  readonly cause: Cause;
  /** The cause and the likely fix, in full sentences. */
  readonly advice: string;
  /** The name of the file, unit or object that wasn't there. */
  readonly missing?: string;
}

const SKIP = 'put it in a ```sh skip block';
const BIND = 'under `quorate.values` in the frontmatter';
/** Keeps the patterns fast, however much a command printed. */
const OUTPUT_LENGTH_MAX = 4_000;

const EDITOR = /(?:^|[\s;&|])(?:vim?|nano|editor|(?:kubectl|k|systemctl) (?:.* )?edit)(?!\S)/;
const WATCH = new RegExp(
  String.raw`(?:^|[\s;&|])(?:watch |(?:logs|tail|journalctl) (?:.* )?(?:-[a-z]*[fF][a-z]*|` +
    String.raw`--follow)\b|(?:get|events) (?:.* )?(?:-w|--watch)\b|port-forward |kubectl proxy)`,
);
const PROMPT = /^(?:[\w.@:~/-]+ ?[#%]|[\w.@:~/-]+[$>]|\[[^\]]+\] ?[#$]|[%❯➜])(?= +[a-z./])/;
/** A table's header or row, a log line, YAML, JSON, or one of kubectl's confirmations. */
const OUTPUT = new RegExp(
  String.raw`^(?:[A-Z\d][\w.-]*(?![\w.=-])|[+|{}"*-]|\.{3}|\[\w|\S+:(?!\S)|\S+ {3,}\S|` +
    String.raw`\w[\w.]*/\S+ \w+ed$)`,
);
const PLACEHOLDER = /(?<!<)<[a-z][\w .:/-]*(?<! )>|\{\{ *(?!end\b|else\b)[a-z_][\w.-]* *\}\}/i;
const UNKNOWN_PROGRAM = /^(?:-?bash|sudo): (?:line \d+: )?(.+): command not found$/m;
const UNKNOWN_HOST = /Could not resolve host(?:name|:) ([\w.-]+)|nodes? "([^"]+)" not found/;
const UNKNOWN_UNIT = /Unit (?:file )?(\S+) (?:not found|not loaded|could not be found|does not ex)/;
const UNKNOWN_FILE =
  /([^\s'"‘’:]+)['"’]?(?: for reading)?(?:: no such file or dir| does not exist)/i;
const UNKNOWN_OBJECT = /([\w.]+) "([^"]+)" not found/;
const UNKNOWN_KIND = /(?:have a resource type|no matches for kind) "([^"]+)"/;
const NO_MATCH = /no matching resources|array index out of bounds/;
const NO_NAME = /required argument|must be specified|name may not be empty|no name was spec/;
const NOT_READY = new RegExp(
  'ContainerCreating|PodInitializing|does not have a host assigned|container not found|' +
    'pod is not running|waiting to start',
);

/** Whether a command is of a kind that usually runs until the reader ends it. */
export function looksEndless(text: string): boolean {
  return EDITOR.test(text) || WATCH.test(text);
}

export function diagnose(whole: Evidence): Diagnosis | undefined {
  const evidence = { ...whole, output: whole.output.slice(-OUTPUT_LENGTH_MAX) };
  if (evidence.outcome === 'off') return undefined;
  if (evidence.outcome === 'timeout')
    return checkHang(evidence) ?? checkVariables(evidence) ?? checkRollout(evidence);
  return (
    checkText(evidence) ??
    checkProgram(evidence) ??
    checkVariables(evidence) ??
    checkUsage(evidence) ??
    checkDaemon(evidence) ??
    checkHost(evidence) ??
    checkCluster(evidence) ??
    checkSearch(evidence)
  );
}

function checkSearch({ outcome, output, text }: Evidence): Diagnosis | undefined {
  if (outcome !== 1 || output.trim() !== '' || !/\| *e?grep /.test(text)) return undefined;
  const advice =
    '`grep` matched nothing, probably because the lab doesn’t have the same logs or problem. ' +
    'If that’s fine, start the block with ```sh fails.';
  return { cause: 'usage', advice };
}

export function checkVariables({ unset }: Pick<Evidence, 'unset'>): Diagnosis | undefined {
  if (unset.length === 0) return undefined;
  const moved = unset.find(({ setOn }) => setOn !== undefined);
  const names = unset.map(({ name }) => `\`$${name}\``).join(' or ');
  const advice = moved
    ? `\`$${moved.name}\` is set on ${moved.setOn}, which has its own shell. Set it here too.`
    : `No earlier command sets ${names}. Give ${unset.length > 1 ? 'each' : 'it'} a value ${BIND}.`;
  return { cause: 'variable', advice };
}

function checkHang({ text }: Evidence): Diagnosis | undefined {
  if (!looksEndless(text)) return undefined;
  const advice = EDITOR.test(text)
    ? `It opens an editor. Make the change with \`sed\` or \`kubectl patch\`, or ${SKIP}.`
    : `It runs until you press Ctrl-C. Use a command that ends, or ${SKIP}.`;
  return { cause: 'interactive', advice };
}

/** With placeholders on, a missing image isn't the likely cause. */
function checkRollout({ history, text }: Evidence): Diagnosis | undefined {
  const setting = history?.findLast((one) => /^placeholders o(?:n|ff)\b/.test(one.text));
  if (!setting?.text.startsWith('placeholders on')) return undefined;
  if (!/\bkubectl\b.*\b(?:rollout status|wait)\b/.test(text)) return undefined;
  const advice =
    'The pods may not fit on the lab’s nodes, or may not be ready. ' +
    'Check their events with `kubectl describe pods`.';
  return { cause: 'unsupported', advice };
}

function findRemoval({ history, host }: Evidence, path: string): PastCommand | undefined {
  const covers = (word: string): boolean => {
    const [start = '', ...rest] = word.split('*');
    if (rest.length > 0)
      return start !== '' && path.startsWith(start) && path.endsWith(rest.at(-1)!);
    return `${path}/`.startsWith(word.replace(/\/?$/, '/'));
  };
  return history?.findLast((one) => {
    const [, program, args = ''] = /^(?:sudo )?(?:\S*\/)?(rm|mv) ([^;&|#]*)/.exec(one.text) ?? [];
    const words = args.match(/[^\s'"]+/g) ?? [];
    return one.host === host && (program === 'mv' ? words.slice(0, -1) : words).some(covers);
  });
}

/** Finds lines that weren't meant to be entered as they are. */
function checkText({ followsOutput, outcome, output, text }: Evidence): Diagnosis | undefined {
  const isRejected = outcome === 127 || /bash: .*(?:syntax error|No such file)/.test(output);
  if (isRejected && isPromQl(text)) {
    return { cause: 'unsupported', advice: 'It’s a PromQL query. Move it to a ```promql block.' };
  }
  const prompt = isRejected ? PROMPT.exec(text)?.[0] : undefined;
  if (prompt !== undefined) {
    const fix = 'Remove it, or list it under `quorate.prompts` in the frontmatter.';
    return { cause: 'prompt', advice: `\`${prompt}\` looks like a prompt. ${fix}` };
  }
  if (isRejected && (OUTPUT.test(text) || (followsOutput && / {2}|^\S+$/.test(text)))) {
    const fix = 'Move it to a ```text block, or start the block’s commands with a $ prompt.';
    return { cause: 'output', advice: `It looks like sample output. ${fix}` };
  }
  const capitals = text.match(/(?<![\w${])[A-Z]+(?:[_-][A-Z]+)+(?![\w=])/g) ?? [];
  const placeholder =
    PLACEHOLDER.exec(text)?.[0] ??
    /(?<= )\[[A-Z][A-Z_-]{3,}\]/.exec(text)?.[0] ??
    capitals.find((word) => output.includes(`"${word}"`));
  if (placeholder === undefined) return undefined;
  const advice = `Replace ${placeholder} with a value, or give it one ${BIND}.`;
  return { cause: 'placeholder', advice };
}

function checkProgram(evidence: Evidence): Diagnosis | undefined {
  const name = UNKNOWN_PROGRAM.exec(evidence.output)?.[1];
  if (name === undefined) return undefined;
  const advice =
    `\`${name}\` isn’t installed on this host, or on any other in the lab. ` +
    `If the command is spelled correctly, ${SKIP}.`;
  // In a container, or through ssh, the program may be missing although this host has it.
  const here = evidence.hosts.find((host) => host.name === evidence.host);
  if (here?.has('program', name)) return undefined;
  return findElsewhere(evidence, 'program', name) ?? { cause: 'tool', advice };
}

function checkUsage({ output }: Evidence): Diagnosis | undefined {
  if (output.includes('use --ignore-daemonsets')) {
    const advice = 'Add `--ignore-daemonsets`. Nearly every real cluster needs it too.';
    return { cause: 'usage', advice };
  }
  if (!/unknown (?:shorthand )?flag|unknown command/.test(output)) return undefined;
  const advice = `Check its syntax. If it’s for a plugin or another version, ${SKIP}.`;
  return { cause: 'usage', advice };
}

/** Every host has etcdctl and crictl, but only some have the daemon that they connect to. */
function checkDaemon(evidence: Evidence): Diagnosis | undefined {
  const { output, text } = evidence;
  if (/validate service connection/.test(output)) {
    return findElsewhere(evidence, 'unit', 'containerd.service');
  }
  if (!/^(?:sudo |\w+=\S* )*etcdctl /.test(text) || !/127\.0\.0\.1:2379/.test(output))
    return undefined;
  return findElsewhere(evidence, 'file', '/var/lib/etcd', 'etcd');
}

function checkHost(evidence: Evidence): Diagnosis | undefined {
  const { host, hosts, output, text } = evidence;
  const names = hosts.map(({ name }) => name);
  const unknown = UNKNOWN_HOST.exec(output)?.slice(1).join('');
  if (unknown !== undefined && !names.includes(unknown)) {
    const advice = text.includes(`://${unknown}`)
      ? `The lab can’t reach \`${unknown}\` or the internet. Change the URL, or ${SKIP}.`
      : `The lab has no host \`${unknown}\`. Use one of these ${BIND}: ${names.join(', ')}.`;
    return { cause: 'unknown-host', advice };
  }
  if (/localhost:8080/.test(output) && /\bkubectl\b/.test(text) && host !== 'workstation') {
    const advice = `kubectl has no kubeconfig on ${host}. Run it on the workstation.`;
    return { cause: 'wrong-host', advice };
  }
  const unit = UNKNOWN_UNIT.exec(output)?.[1];
  const missing = unit ?? UNKNOWN_FILE.exec(output)?.[1];
  if (missing === undefined) return undefined;
  const removal = findRemoval(evidence, missing);
  if (removal) {
    const advice = `Line ${removal.line} removed \`${missing}\`, and nothing has recreated it.`;
    return { cause: 'usage', advice, missing };
  }
  const advice = unit
    ? `The command assumes the unit \`${unit}\`. Create it in \`setup\`, or ${SKIP}.`
    : `The command assumes that \`${missing}\` exists. Create it in \`setup\`.`;
  const elsewhere = findElsewhere(evidence, unit ? 'unit' : 'file', missing);
  // A bare word may as well be a misplaced argument, and the command's own error says enough.
  if (!/[./]/.test(missing)) return elsewhere;
  return elsewhere ?? { cause: 'assumed', advice, missing };
}

function findElsewhere(
  { host, hosts, isAdapted, text }: Evidence,
  kind: 'program' | 'unit' | 'file',
  name: string,
  label = name,
): Diagnosis | undefined {
  const owners = hosts.filter(({ has }) => has(kind, name)).map((one) => one.name);
  if (owners.length === 0 || owners.includes(host)) return undefined;
  const fix = text.startsWith('ssh ')
    ? 'Connect there instead.'
    : isAdapted
      ? 'Set `on` to one of those in its rule under `quorate.commands`.'
      : `Add \`on=${owners[0]}\` to the block’s opening fence.`;
  const advice = `This is the wrong host: \`${label}\` is on ${owners.join(', ')}. ${fix}`;
  return { cause: 'wrong-host', advice };
}

function checkCluster({ output, text }: Evidence): Diagnosis | undefined {
  if (/failing to pull image|can't be pulled|ImagePull/.test(output)) {
    const advice = 'The lab can’t pull the image. Make `placeholders on` the first setup command.';
    return { cause: 'image', advice };
  }
  if (NOT_READY.test(output)) {
    const advice =
      'The pod isn’t running yet, and the test doesn’t pause as a reader would. ' +
      'Put `kubectl wait` or `sleep` before this command.';
    return { cause: 'not-ready', advice };
  }
  if (NO_MATCH.test(output) || (NO_NAME.test(output) && text.includes('$'))) {
    const advice =
      'A lookup probably matched nothing. If the object is still being created, put `sleep` ' +
      'before the lookup. Otherwise, create it in `setup`.';
    return { cause: 'assumed', advice };
  }
  const [, resource, missing] = UNKNOWN_OBJECT.exec(output) ?? [];
  if (missing !== undefined && resource === 'nodes') {
    const advice = `${missing} isn’t a node of the cluster. It was deleted, or hasn’t joined.`;
    return { cause: 'assumed', advice, missing };
  }
  if (missing !== undefined) {
    const advice =
      `The command assumes that \`${resource}/${missing}\` exists. ` +
      'Create it in `setup`, or check its name and namespace.';
    return { cause: 'assumed', advice, missing };
  }
  const kind = UNKNOWN_KIND.exec(output)?.[1];
  if (kind !== undefined) {
    const fix = `Create its CustomResourceDefinition in \`setup\`, or ${SKIP}.`;
    return { cause: 'assumed', advice: `The cluster has no resource type \`${kind}\`. ${fix}` };
  }
  if (/this lab is offline/.test(output)) {
    const fix = 'Put the file in a block with a `title`, and use that name instead of the URL.';
    return { cause: 'unsupported', advice: `The lab has no internet access. ${fix}` };
  }
  if (!/\b(?:this|the) lab\b/i.test(output)) return undefined;
  const advice = `The lab doesn’t support this. To show it without running it, ${SKIP}.`;
  return { cause: 'unsupported', advice };
}
