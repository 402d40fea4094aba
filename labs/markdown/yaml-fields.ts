/* Reads YAML values together with their line numbers, so that an error can point to the value. */
import {
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  parseDocument,
  type ParsedNode,
  type YAMLError,
} from 'yaml';
import { LabFileError } from './markdown-lab.ts';
import { suggest } from '../shell/near-miss.ts';
import { straightenYaml } from './text.ts';

const TOO_DEEP = 'The frontmatter is nested too deeply. Remove some levels of lists or brackets.';

export class Field {
  /** Empty for a list's item, and for a key that isn't text. */
  readonly key: string;
  readonly name: string;
  readonly line: number;
  readonly #node: ParsedNode | null;
  readonly #lineAt: (offset: number) => number;

  /** @param firstLine the line of the file on which `source` starts */
  static parse(source: string, firstLine: number): Field {
    const lineCounter = new LineCounter();
    // The failsafe schema keeps every scalar as text, so that `1.30` doesn't become `1.3`.
    const options = { lineCounter, prettyErrors: false, schema: 'failsafe' } as const;
    let document;
    try {
      document = parseDocument(straightenYaml(source), options);
    } catch (error) {
      throw error instanceof RangeError ? new LabFileError(firstLine, TOO_DEEP) : error;
    }
    const { contents, errors } = document;
    const lineAt = (offset: number): number => firstLine - 1 + lineCounter.linePos(offset).line;
    const [error] = errors;
    if (error === undefined) return new Field('The frontmatter', firstLine, contents, lineAt);
    const fence = source.search(/^```/m);
    if (fence !== -1)
      throw new LabFileError(
        lineAt(fence),
        'The frontmatter isn’t valid YAML: it has a code fence in it.',
      );
    const line = lineAt(error.pos[0]);
    const tab = errors.find(({ code }) => code === 'TAB_AS_INDENT');
    if (tab === undefined) throw new LabFileError(line, explainSyntax(error));
    const message =
      'The frontmatter isn’t valid YAML: this line is indented with a tab. Use spaces.';
    throw new LabFileError(lineAt(tab.pos[0]), message);
  }

  private constructor(
    name: string,
    line: number,
    node: ParsedNode | null,
    lineAt: (offset: number) => number,
    key = '',
  ) {
    this.key = key;
    this.name = name;
    this.line = line;
    this.#node = node;
    this.#lineAt = lineAt;
  }

  get isMap(): boolean {
    return isMap(this.#node);
  }

  get isText(): boolean {
    return isScalar(this.#node);
  }

  get isEmpty(): boolean {
    return this.#node === null || (isScalar(this.#node) && this.#node.value === '');
  }

  /** True if nothing follows the key, not even a pair of quotes. */
  get isMissing(): boolean {
    return this.isEmpty && !(isScalar(this.#node) && this.#node.type?.startsWith('QUOTE'));
  }

  /** The line on which the text starts. For a `|` block, that's the one after the key. */
  get textLine(): number {
    const isBlock = isScalar(this.#node) && this.#node.type?.startsWith('BLOCK') === true;
    return this.line + (isBlock ? 1 : 0);
  }

  fail(message: string): never {
    throw new LabFileError(this.line, message);
  }

  /** The fields of a mapping, by key. */
  fields(): Map<string, Field> {
    return new Map(this.entries().map((field) => [field.key, field]));
  }

  entries(): Field[] {
    const node = this.#node;
    if (this.isEmpty) return [];
    if (!isMap(node)) this.fail(`${this.name} must be \`key: value\` lines.`);
    return node.items.map(({ key, value }) => {
      const name = isScalar(key) ? String(key.value) : '';
      const line = key ? this.#lineAt(key.range[0]) : this.line;
      return new Field(`\`${name}\``, line, value, this.#lineAt, name);
    });
  }

  /** The items of a list. A single value counts as a list of one. */
  items(): Field[] {
    const node = this.#node;
    if (!isSeq(node)) return this.isEmpty ? [] : [this];
    return node.items.map(
      (item) => new Field(this.name, this.#lineAt(item.range[0]), item, this.#lineAt),
    );
  }

  text(): string {
    const node = this.#node;
    if (isScalar(node)) return String(node.value);
    return this.fail(`${this.name} needs text here. If it contains \`: \`, put it in quotes.`);
  }

  oneOf(names: readonly string[]): string {
    const text = this.text();
    if (names.includes(text)) return text;
    return this.fail(`${this.name} can’t be \`${text}\`. ${suggest(text, names)}`);
  }

  boolean(): boolean {
    const text = this.text().toLowerCase();
    if (['true', 'yes', 'false', 'no'].includes(text)) return text === 'true' || text === 'yes';
    return this.fail(`${this.name} must be \`true\` or \`false\`.`);
  }

  wholeNumber(min: number, max: number): number {
    const number = this.isText && /^\d+$/.test(this.text()) ? Number(this.text()) : NaN;
    if (number >= min && number <= max) return number;
    return this.fail(`${this.name} must be a whole number from ${min} to ${max}.`);
  }
}

function explainSyntax({ code, message }: YAMLError): string {
  if (/call stack|recursion/i.test(message)) return TOO_DEEP;
  const advice: Partial<Record<YAMLError['code'], string>> = {
    BLOCK_AS_IMPLICIT_KEY: ' Quote a value that contains `: `.',
    BAD_SCALAR_START: ' Put the value in quotes.',
  };
  return `The frontmatter isn’t valid YAML: ${message.replace(/\.$/, '')}.${advice[code] ?? ''}`;
}
