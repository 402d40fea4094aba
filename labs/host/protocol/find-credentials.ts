/*
 * Finds likely credentials, for the page's review and for `quorate link`. It misses some, so it
 * never decides what the review shows.
 */

/** The rest of a name such as `DB_PASSWORD_2`, and the quotes of JSON inside a shell argument. */
const NAME_END = String.raw`[\w-]{0,40}\\?["']?`;
/** Stands for a value in instructions, as in `--token <your-token>`. */
const PLACEHOLDER = String.raw`<[\w -]{1,40}>`;
/** A value, and not a variable, a nested mapping or a switch. */
const VALUE = String.raw` *\\?["']?(?!true\b|false\b|${PLACEHOLDER})[^\s$"'{?\\]`;
const LETTER = String.raw`[\w!#%+-]`;
const MIXED = ['[0-9]', '[a-z]', '[A-Z]'].map((kind) => `(?=${LETTER}{0,40}${kind})`).join('');
/** A word that mixes small letters, capitals and digits, as a generated password does. */
const GENERATED = `[ |][\`"'“*]{0,2}${MIXED}${LETTER}{7}`;

/** Matches `NAME=VALUE`, `NAME: VALUE`, `--NAME VALUE` and an entry of a container's `env`. */
function assignmentsTo(name: string): RegExp[] {
  return [
    new RegExp(`(?:${name})${NAME_END} *[:=]${VALUE}`, 'i'),
    new RegExp(`--(?:${name}) +(?!["']?(?:\\$|${PLACEHOLDER}))[^\\s-]`, 'i'),
    new RegExp(`(?:${name})${NAME_END},?\\s{0,80}\\\\?["']?value\\\\?["']? *:${VALUE}`, 'i'),
  ];
}

/** Matches an option that's followed by a password, in the programs that take one there. */
function optionOf(programs: string, option: string): RegExp {
  const value = String.raw`["']?(?!${PLACEHOLDER})[^\s$"'-]`;
  return new RegExp(String.raw`\b(?:${programs})\b[^\n|;&]{0,200}? ${option}${value}`);
}

const patternsByKind: Readonly<Record<string, readonly RegExp[]>> = {
  'a private key': [/-----BEGIN [A-Z ]{0,30}PRIVATE KEY/],
  'a kubeconfig’s client key': [/\bclient-key-data\\?["']? *:/],
  'a password': [
    ...assignmentsTo('password|passwd|passphrase'),
    /\bpassword is:? +[`"'“*]+[^\s$<`"'”*]{6}/i,
    // In a sentence or a table's row, and in a table's column.
    new RegExp(String.raw`\b[Pp]assword\b[^\n.]{0,40}?${GENERATED}`),
    new RegExp(String.raw`\| *[Pp]assword *\|[^\n]{0,200}\n *\|? *:?-{3}[^]{0,500}?${GENERATED}`),
    /:\/\/[^\s/:@]{1,80}:[^\s/@$<][^\s/@]{0,200}@/,
    optionOf('curl|etcdctl', String.raw`(?:-u ?|--user[ =])["']?[^\s:]{1,80}:`),
    optionOf('etcdctl', String.raw`user add [^\s:]{1,80}:`),
    // With a space, MySQL's `-p` is followed by a database.
    optionOf(String.raw`mysql\w*|mariadb`, '-p'),
    optionOf('sshpass|(?:docker|podman|nerdctl|registry) login', '-p ?'),
    optionOf('redis-cli', '-a '),
  ],
  'a token or access key': [
    ...assignmentsTo('token|api[_-]?key|access[_-]?key'),
    /\bBearer +[\w.~+/-]{8}/,
    /\beyJ[\w-]{8,200}\.eyJ/,
    // AWS, GitHub, GitLab and Slack give theirs a prefix.
    /\b(?:A[KS]IA[A-Z\d]{16}\b|(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-)[\w-]{20})/,
    /\bhooks\.slack\.com\/services\/\w+\/\w+\/\w/,
  ],
};

/** These match block YAML, flow YAML and JSON, also inside a quoted shell argument. */
const SECRET_KIND = /\bkind\\?["']? *: *\\?["']?Secret(?![\w-])/;
const SECRET_VALUES = /(?:\b|\\n)(?:data|stringData)\\?["']? *:/;
/** A schema can describe Secrets without holding any. */
const DEFINITION = /^kind: *CustomResourceDefinition\b/m;
const SECRET_COMMAND =
  /\b(?:kubectl|k)\s.{0,200}?\b(?:create|patch|edit)\s+(?:-\S+\s+(?:[^\s-]\S*\s+)?){0,4}secrets?\b/;

const EMPTY_LITERAL = new RegExp(
  String.raw`^literal[= ]["']?[\w.-]+=["']?(?:\$[{(A-Z]|${PLACEHOLDER})`,
);
const COMMAND_LENGTH_MAX = 2_000;

/** Names each kind that the text seems to have, such as "a private key". */
export function findCredentials(text: string): string[] {
  const kinds = Object.entries(patternsByKind)
    .filter(([, patterns]) => patterns.some((pattern) => pattern.test(text)))
    .map(([kind]) => kind);
  const hasSecret = findSecretCommands(text).length > 0 || text.split(/^---/m).some(isSecret);
  if (hasSecret) kinds.push('a Secret');
  return kinds;
}

export interface Credential {
  /** Counts from 1. */
  readonly line: number;
  readonly kind: string;
}

/** Like `findCredentials`, but says where each one starts. Sorted by line. */
export function locateCredentials(text: string): Credential[] {
  const starts = Object.entries(patternsByKind).flatMap(([kind, patterns]) =>
    patterns.flatMap((pattern) => findStarts(text, pattern)).map((at) => ({ at, kind })),
  );
  for (const at of findSecretCommands(text)) starts.push({ at, kind: 'a Secret' });
  let offset = 0;
  for (const document of text.split(/^(?=---)/m)) {
    if (isSecret(document)) {
      starts.push({ at: offset + document.search(SECRET_KIND), kind: 'a Secret' });
    }
    offset += document.length;
  }

  const found = new Map<string, Credential>();
  for (const { at, kind } of starts.toSorted((a, b) => a.at - b.at)) {
    const line = text.slice(0, at).split(/\r\n?|\n/).length;
    found.set(`${line} ${kind}`, { line, kind });
  }
  return [...found.values()];
}

/** Leaves out a command that takes each value from a variable or a placeholder. */
function findSecretCommands(text: string): number[] {
  return findStarts(text, SECRET_COMMAND).filter((at) => {
    const [command = ''] = text.slice(at, at + COMMAND_LENGTH_MAX).split(/(?<!\\\r?)\n/);
    const sources = command.split('--from-').slice(1);
    return sources.length === 0 || !sources.every((source) => EMPTY_LITERAL.test(source));
  });
}

function findStarts(text: string, pattern: RegExp): number[] {
  return [...text.matchAll(new RegExp(pattern, `${pattern.flags}g`))].map(({ index }) => index);
}

function isSecret(document: string): boolean {
  return SECRET_KIND.test(document) && SECRET_VALUES.test(document) && !DEFINITION.test(document);
}
