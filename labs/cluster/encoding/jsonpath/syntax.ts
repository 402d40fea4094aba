export type Step =
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'recursive' }
  | Slice
  | { readonly kind: 'index'; readonly at: number }
  | { readonly kind: 'all' }
  | { readonly kind: 'union'; readonly paths: readonly Path[] }
  | { readonly kind: 'literal'; readonly value: string | number | boolean }
  /** A bare word. The parser accepts it, but evaluating it is an error. */
  | { readonly kind: 'identifier'; readonly name: string }
  | Filter;

export interface Slice {
  readonly kind: 'slice';
  readonly from: number;
  readonly to: number | undefined;
  readonly by: number;
}

/** A `[?(…)]` filter. Without an operator, it tests whether `left` exists. */
export interface Filter {
  readonly kind: 'filter';
  readonly left: Path;
  readonly operator: string;
  readonly right: Path;
}

export type Path = readonly Step[];

export type TemplateNode =
  | { readonly text: string }
  | { readonly path: Path }
  | { readonly range: Path; readonly body: readonly TemplateNode[] };

/** A parse or evaluation error, which kubectl prints. */
export interface PathError {
  readonly error: string;
}

export function isPathError(value: unknown): value is PathError {
  return typeof value === 'object' && value !== null && 'error' in value && !('text' in value);
}

/** Accepts a path with or without braces, as `--sort-by` does. */
export function parseRelaxed(text: string): Path | PathError {
  const inner = text.replace(/^\{(.*)\}$/, '$1');
  const path = parsePath(inner.startsWith('.') || inner.startsWith('[') ? inner : `.${inner}`);
  if (!isPathError(path)) return path;
  return {
    error:
      `unexpected path string, expected a 'name1.name2' or '.name1.name2' or ` +
      `'{name1.name2}' or '{.name1.name2}'`,
  };
}

export function parseTemplate(template: string): readonly TemplateNode[] | PathError {
  const stack: { range: Path | undefined; body: TemplateNode[] }[] = [
    { range: undefined, body: [] },
  ];
  for (let at = 0; at < template.length;) {
    const { body } = stack.at(-1)!;
    if (template[at] !== '{') {
      const end = template.indexOf('{', at);
      const text = template.slice(at, end < 0 ? undefined : end);
      body.push({ text });
      at += text.length;
      continue;
    }
    const action = /^\{((?:"(?:\\.|[^"])*"|'(?:\\.|[^'])*'|\[[^\]]*\]|[^}"'[])*)\}/.exec(
      template.slice(at),
    );
    if (!action) return { error: unterminated(template.slice(at)) };
    at += action[0].length;
    const failed = takeAction(action[1]!.trim(), stack);
    if (failed) return failed;
  }
  // A `range` without an `end` extends to the end of the template.
  while (stack.length > 1) takeAction('end', stack);
  return stack[0]!.body;
}

function unterminated(rest: string): string {
  return /\[[^\]]*$/.test(rest) ? 'unterminated array' : 'unclosed action';
}

function takeAction(
  words: string,
  stack: { range: Path | undefined; body: TemplateNode[] }[],
): PathError | undefined {
  const { body } = stack.at(-1)!;
  if (words === 'end') {
    const done = stack.pop()!;
    const outer = stack.at(-1);
    if (!outer || !done.range) return { error: 'not in range, nothing to end' };
    outer.body.push({ range: done.range, body: done.body });
    return undefined;
  }
  const range = /^range\s+(.*)$/.exec(words);
  const path = parsePath(range ? range[1]! : words);
  if (isPathError(path)) return path;
  if (range) stack.push({ range: path, body: [] });
  else body.push({ path });
  return undefined;
}

function unescape(text: string): string {
  const marks: Record<string, string> = { n: '\n', t: '\t', r: '\r' };
  return text.replace(/\\(.)/g, (_, mark: string) => marks[mark] ?? mark);
}

/** A name ends at white space or at one of `.,[]$@{}`, unless that is escaped. */
const NAME = String.raw`(?:\\.|[^\s.,[\]$@{}\\])`;

/** The tokens of a path, in the order they are tried. */
const tokens: readonly (readonly [RegExp, (text: string) => Path | PathError])[] = [
  [/^([ @$])/, () => []],
  [new RegExp(String.raw`^\.\.(\w${NAME}*|\*|)`), (name) => [RECURSIVE, ...parseField(name)]],
  [new RegExp(String.raw`^\.(${NAME}*)`), parseField],
  [/^\[\?\(((?:"[^"]*"|'[^']*'|[^)"'])*)\)\]/, parseFilter],
  [/^\[([^\]]*)\]/, parseBracket],
  [/^("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')/, (text) => literal(unescape(text.slice(1, -1)))],
  [/^([-+]?\d[\d.]*)/, (text) => literal(Number(text))],
  [/^(true|false)\b/, (text) => literal(text === 'true')],
  [new RegExp(String.raw`^(\w${NAME}*)`), (name) => [{ kind: 'identifier', name }]],
];

const RECURSIVE: Step = { kind: 'recursive' };

/** Reads `.a.b[0]['c']`. Source: client-go util/jsonpath/parser.go */
export function parsePath(text: string): Path | PathError {
  const path: Step[] = [];
  for (let rest = text; rest !== '';) {
    const token = tokens.find(([pattern]) => pattern.test(rest));
    if (!token) return { error: unrecognized(rest) };
    const [whole, body = ''] = token[0].exec(rest)!;
    const steps = token[1](body);
    if (isPathError(steps)) return steps;
    if (steps[0] === RECURSIVE && path.at(-1) === RECURSIVE) {
      return { error: 'invalid multiple recursive descent' };
    }
    for (const step of steps) path.push(step);
    rest = rest.slice(whole.length);
  }
  return path;
}

function unrecognized(text: string): string {
  if (text.startsWith('[')) return 'unterminated array';
  const code = text.codePointAt(0)!;
  const digits = code.toString(16).toUpperCase().padStart(4, '0');
  return `unrecognized character in action: U+${digits} '${String.fromCodePoint(code)}'`;
}

function literal(value: string | number | boolean): Path {
  return [{ kind: 'literal', value }];
}

function parseField(name: string): Path {
  if (name === '') return [];
  return [name === '*' ? { kind: 'all' } : { kind: 'field', name: name.replaceAll('\\', '') }];
}

function parseBracket(body: string): Path | PathError {
  if (body.includes(',')) {
    const members = body.split(',').map((member) => parseBracket(member.trim()));
    return members.find(isPathError) ?? [{ kind: 'union', paths: members as Path[] }];
  }
  if (body === '*') return [{ kind: 'all' }];
  // A quoted key is parsed as a path, so dots in a label key must be escaped even inside quotes.
  if (/^'[^']*'$/.test(body)) return parsePath(`.${body.slice(1, -1)}`);
  if (/^(-?\d+)?$/.test(body)) return [{ kind: 'index', at: Number(body) }];
  const slice = /^(-?\d+)?:(-?\d+)?(?::(-?\d+)?)?$/.exec(body);
  if (!slice) return { error: `invalid array index ${body}` };
  const [, from = 0, to, by = 1] = slice;
  return [{ kind: 'slice', from: Number(from), to: to ? Number(to) : undefined, by: Number(by) }];
}

function parseFilter(text: string): Path | PathError {
  const [, before = text, operator = '', after = ''] =
    /^([^!<>=]+)([!<>=~]+)(.+)$/.exec(text) ?? [];
  const [left, right] = [parsePath(before), parsePath(after)];
  if (isPathError(left)) return left;
  return isPathError(right) ? right : [{ kind: 'filter', left, operator, right }];
}
