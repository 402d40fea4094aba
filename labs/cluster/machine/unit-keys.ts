import { parseSignal } from '../kernel/index.ts';
import { parseTimeSpan } from './time-span.ts';

/** A unit file or one of its drop-ins. */
export interface UnitSource {
  readonly path: string;
  readonly text: string;
}

/** The keys that have an effect, by section. */
const modelledKeys: Readonly<Record<string, RegExp>> = {
  Unit: /^(Description|Documentation|After|StartLimit(Burst|Interval|IntervalSec))$/,
  Service: new RegExp(
    '^(Type|ExecStart|ExecReload|Restart|RestartSec|Environment|EnvironmentFile|WorkingDirectory|' +
      'Timeout(Start|Stop)?Sec|KillSignal|KillMode|StartLimit(Burst|Interval)|SuccessExitStatus|' +
      'RemainAfterExit)$',
  ),
  Install: /^WantedBy$/,
};

/** Keys that are valid in systemd but have no effect here. Most are matched by prefix. */
const otherKeys: Readonly<Record<string, RegExp>> = {
  Unit: new RegExp(
    '^(Before|Wants|Requi|BindsTo|PartOf|Conflicts|Condition|Assert|On[FS]|Default|StartLimit|' +
      'Upholds|Job|Refuse|StopWhen|.*(Propagate|Action))',
  ),
  Service: new RegExp(
    '^(Exec(StartP|Stop|Condition)|Limit|User|Group|Runtime|State|Slice|OOM|Nice|IO|CPU|Memory|' +
      'Tasks|Delegate|Standard|Syslog|Notify|Restart[PFK]|PIDFile|Protect|Private|' +
      'Restrict|NoNew|Capability|Ambient|Read(Only|Write)|UMask|Watchdog|SendSIG|SystemCall|Log|' +
      'Lock|Root|Dynamic|Device|IP|Timeout(Abort|.*Mode)|.+(Directory|Paths|Action|Environment$))',
  ),
  Install: /^(Alias|Also|RequiredBy|DefaultInstance)$/,
};

/**
 * Unmodelled lines from the packaged unit files. Ignoring them is harmless, so they need no
 * warning.
 */
const harmlessLines = new Set([
  ...['Wants=network-online.target', 'ConditionFileNotEmpty=/etc/keepalived/keepalived.conf'],
  ...['Delegate=yes', 'LimitNOFILE=65536', 'LimitNOFILE=infinity', 'OOMScoreAdjust=-999'],
  ...['TasksMax=infinity', 'User=root'],
]);

/** Types and restart policies that are valid but behave as the default here. */
const UNMODELLED_VALUE = /^(Type=(forking|dbus|idle)|Restart=on-(abort|watchdog)|KillMode=none)$/;

/** A command's prefix, a specifier that isn't expanded, or a target that the boot never reaches. */
const UNMODELLED_PART =
  /^Exec\w+=(?:([-@:])|.*(%(?![nNpHl])\w))|^(?:Env|Work).*(%\w)|^WantedBy=(?!.*multi-user)(.+)/;

/**
 * Collects each key's values from a unit file and its drop-ins, in order. An empty value clears the
 * earlier ones. `warnings` are the journal's lines about what was ignored.
 *
 * Source: systemd 252, src/shared/conf-parser.c; src/core/load-fragment.c
 */
export function parseKeys(sources: readonly UnitSource[]) {
  const values = new Map<string, string[]>();
  const warnings: string[] = [];
  for (const { path, text } of sources) {
    let section: string | undefined;
    let pending = '';
    for (const [index, raw] of text.split('\n').entries()) {
      if (/^\s*[#;]/.test(raw)) continue;
      const line = pending + raw.trim();
      pending = line.endsWith('\\') ? `${line.slice(0, -1)} ` : '';
      if (line === '' || pending !== '') continue;
      let warning: string | undefined;
      if (/^\[.*\]$/.test(line)) {
        section = line.slice(1, -1);
        const isKnown = Object.hasOwn(modelledKeys, section) || section.startsWith('X-');
        if (!isKnown) warning = `Unknown section '${section}'. Ignoring.`;
        const isOtherType = path.endsWith(`.${section.toLowerCase()}`);
        if (!isKnown && isOtherType) warning = `This lab does not model ${line}: ignored`;
      } else if (section === undefined) warning = 'Assignment outside of section. Ignoring.';
      else if (Object.hasOwn(modelledKeys, section)) warning = assign(values, section, line);
      if (warning !== undefined) warnings.push(`${path}:${index + 1}: ${warning}`);
    }
  }
  return { values, warnings };
}

function assign(values: Map<string, string[]>, section: string, line: string): string | undefined {
  const at = line.indexOf('=');
  if (at < 0) return "Missing '=', ignoring line.";
  const key = line.slice(0, at).trim();
  const value = line
    .slice(at + 1)
    .trim()
    .replace(/ {2,}/g, ' ');
  if (!modelledKeys[section]!.test(key)) {
    if (harmlessLines.has(`${key}=${value}`) || key.startsWith('X-')) return undefined;
    return otherKeys[section]!.test(key)
      ? `This lab does not model ${key}=: ignored`
      : `Unknown key name '${key}' in section '${section}', ignoring.`;
  }
  const error = value === '' ? undefined : checkValue(key, value);
  if (error !== undefined) return error;
  values.set(key, value === '' ? [] : [...(values.get(key) ?? []), value]);
  const part = UNMODELLED_PART.exec(`${key}=${value.replaceAll('%%', '')}`)
    ?.slice(1)
    .join('');
  if (part) return `This lab does not model "${part}" in ${key}=: ignored`;
  const stray = key === 'Environment' && splitWords(value).find((word) => !/^\w+=/.test(word));
  return stray ? `Invalid environment assignment, ignoring: ${stray}` : undefined;
}

function checkValue(key: string, value: string): string | undefined {
  if (UNMODELLED_VALUE.test(`${key}=${value}`))
    return `This lab does not model ${key}=${value}: ignored`;
  const failed = (what: string): string => `Failed to parse ${what}, ignoring: ${value}`;
  if (key === 'Type' && !/^(simple|exec|notify|oneshot)$/.test(value))
    return failed('service type');
  if (key === 'Restart' && !/^(no|always|on-(success|failure|abnormal))$/.test(value)) {
    return failed('service restart specifier');
  }
  if (key === 'KillMode' && !/^(control-group|process|mixed)$/.test(value)) {
    return failed('kill mode specification');
  }
  if (key === 'KillSignal' && parseSignal(value) === undefined) return failed('signal name');
  if (key.endsWith('Sec') && parseTimeSpan(value) === undefined) return failed('sec value');
  if (key === 'EnvironmentFile' && !/^-?\//.test(value)) {
    return `EnvironmentFile= path is not absolute, ignoring: ${value.replace(/^-/, '')}`;
  }
  return undefined;
}

/**
 * Splits a value at whitespace as systemd does, honouring quotes and backslashes.
 * For example, `a "b c"` gives `['a', 'b c']`.
 */
export function splitWords(text: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    const char = text[at]!;
    if (char === '\\' && quote !== "'" && at + 1 < text.length) word = (word ?? '') + text[++at]!;
    else if (quote !== '') {
      if (char === quote) quote = '';
      else word = (word ?? '') + char;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (char === ' ' || char === '\t') {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? '') + char;
  }
  if (word !== undefined) words.push(word);
  return words;
}
