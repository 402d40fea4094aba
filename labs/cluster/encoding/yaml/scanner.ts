import { Cursor, YamlError } from './cursor.ts';
import { scanBlock } from './scan-block.ts';
import { scanPlain, scanQuoted } from './scan-text.ts';

/**
 * Indentation is tokenized like brackets: `mapping` or `sequence` opens a block, `end` closes it.
 */
export type TokenKind =
  | ('mapping' | 'sequence' | 'end' | 'entry' | 'key' | 'value')
  | ('{' | '}' | '[' | ']' | ',')
  | ('scalar' | 'alias' | 'anchor' | 'tag')
  | ('directive' | 'document' | 'document end' | 'stream end');

export interface Token {
  readonly kind: TokenKind;
  /** Zero-based. */
  readonly line: number;
  readonly text: string;
  /** False for quoted and block scalars. */
  readonly isPlain: boolean;
}

/** A token that becomes a mapping key if a colon follows it. */
interface PossibleKey {
  /** The token's index in the whole stream. */
  readonly number: number;
  readonly at: number;
  readonly line: number;
  readonly column: number;
  /** True if only a key is valid here, so a missing colon is an error. */
  readonly isRequired: boolean;
}

/** The maximum length of an implicit key, in characters. */
const KEY_MAX = 1_024;
/** The maximum nesting depth, low enough to avoid a stack overflow in any engine. */
export const DEPTH_MAX = 100;

/** The characters allowed in a tag. `NAME` has those allowed in an anchor name. */
const TAG = /^[\w\-;/?:@&=+$,.!~*'()[\]%]$/;
const NAME = /^[\w-]$/;

/**
 * The YAML tokenizer. It scans lazily, so when the input has several errors it reports the same one
 * as go-yaml. Its depth limit is lower than go-yaml's 10,000.
 *
 * Source: go.yaml.in/yaml/v2 scannerc.go
 */
export class Scanner {
  readonly #cursor: Cursor;
  readonly #tokens: Token[] = [];
  #taken = 0;
  #indent = -1;
  readonly #indents: number[] = [];
  /** The possible key at each flow nesting level. Index 0 is the block context. */
  readonly #keys: (PossibleKey | undefined)[] = [undefined];
  #mayBeKey = true;

  constructor(text: string) {
    this.#cursor = new Cursor(text);
  }

  peek(): Token {
    while (this.#tokens.length === 0 || this.#waitsForColon()) this.#scan();
    return this.#tokens[0]!;
  }

  take(): Token {
    const token = this.peek();
    this.#tokens.shift();
    this.#taken++;
    return token;
  }

  /**
   * Whether the next token could still become a mapping key, depending on whether a colon follows.
   */
  #waitsForColon(): boolean {
    const key = this.#keys.find((possible) => possible?.number === this.#taken);
    return key !== undefined && this.#isOpen(key);
  }

  get #isInFlow(): boolean {
    return this.#keys.length > 1;
  }

  #scan(): void {
    const cursor = this.#cursor;
    this.#skipToToken();
    this.#closeBlocks(cursor.column);
    const char = cursor.peek();
    const isAlone = cursor.isGap(1);
    if (char === '') this.#endStream();
    else if (char === '%' && cursor.column === 0) this.#scanDirective();
    else if (cursor.isAtMark()) {
      this.#closeBlocks(-1);
      this.#forgetKey();
      this.#mayBeKey = false;
      this.#add(char === '-' ? 'document' : 'document end', 3);
    } else if (char === '[' || char === '{') this.#openBracket(char);
    else if (char === ']' || char === '}') this.#closeBracket(char);
    else if (char === ',') {
      this.#forgetKey();
      this.#mayBeKey = true;
      this.#add(',', 1);
    } else if (char === '-' && isAlone) this.#scanEntry();
    else if (char === '?' && (isAlone || this.#isInFlow)) this.#scanKey();
    else if (char === ':' && (isAlone || this.#isInFlow)) this.#scanValue();
    else this.#scanContent(char);
  }

  #scanContent(char: string): void {
    const cursor = this.#cursor;
    const { line } = cursor;
    if ((char === '|' || char === '>') && !this.#isInFlow) {
      this.#forgetKey();
      this.#mayBeKey = true;
      this.#put('scalar', line, scanBlock(cursor, this.#indent), false);
      return;
    }
    if ('|>%@`#'.includes(char) || (char === '\t' && !this.#isInFlow)) {
      throw cursor.fault('found character that cannot start any token');
    }
    this.#saveKey();
    this.#mayBeKey = false;
    if (char === '*' || char === '&') {
      this.#put(char === '*' ? 'alias' : 'anchor', line, this.#scanName());
    } else if (char === '!') this.#put('tag', line, this.#scanTag());
    else if (char === '"' || char === "'") this.#put('scalar', line, scanQuoted(cursor), false);
    else {
      const { endsLine, text } = scanPlain(cursor, this.#indent + 1, this.#isInFlow);
      if (endsLine) this.#mayBeKey = true;
      this.#put('scalar', line, text);
    }
  }

  #skipToToken(): void {
    const cursor = this.#cursor;
    for (;;) {
      // Where a block could start, skip only spaces, because YAML forbids tabs in indentation.
      if (this.#isInFlow || !this.#mayBeKey) cursor.skipBlanks();
      else while (cursor.peek() === ' ') cursor.take();
      cursor.skipComment();
      if (!cursor.isBreak()) return;
      cursor.takeBreak();
      if (!this.#isInFlow) this.#mayBeKey = true;
    }
  }

  #put(kind: TokenKind, line: number, text = '', isPlain = true): void {
    this.#tokens.push({ kind, line, text, isPlain });
  }

  /** Emits a token and consumes `length` characters. */
  #add(kind: TokenKind, length: number): void {
    this.#put(kind, this.#cursor.line);
    this.#cursor.skip(length);
  }

  #endStream(): void {
    const cursor = this.#cursor;
    if (cursor.column > 0) {
      cursor.column = 0;
      cursor.line++;
    }
    this.#closeBlocks(-1);
    this.#forgetKey();
    this.#mayBeKey = false;
    this.#put('stream end', cursor.line);
  }

  /** A line such as `%YAML 1.1`. */
  #scanDirective(): void {
    const cursor = this.#cursor;
    this.#closeBlocks(-1);
    this.#forgetKey();
    this.#mayBeKey = false;
    const { line } = cursor;
    let text = '';
    while (cursor.peek() !== '' && !cursor.isBreak()) text += cursor.take();
    if (/^%(YAML|TAG)\s/.test(text)) this.#put('directive', line, text);
    else {
      const isNamed = /^%[\w-]/.test(text);
      const why = isNamed
        ? 'found unknown directive name'
        : 'could not find expected directive name';
      throw cursor.fault(why);
    }
  }

  #openBracket(kind: '[' | '{'): void {
    this.#saveKey();
    this.#keys.push(undefined);
    this.#checkDepth(this.#keys.length - 1);
    this.#mayBeKey = true;
    this.#add(kind, 1);
  }

  #closeBracket(kind: ']' | '}'): void {
    this.#forgetKey();
    if (this.#isInFlow) this.#keys.pop();
    this.#mayBeKey = false;
    this.#add(kind, 1);
  }

  #scanEntry(): void {
    if (!this.#isInFlow) {
      this.#checkPlace('block sequence entries are not allowed in this context');
      this.#openBlock('sequence', this.#cursor);
    }
    this.#forgetKey();
    this.#mayBeKey = true;
    this.#add('entry', 1);
  }

  /** Scans the explicit key indicator, `?`. */
  #scanKey(): void {
    if (!this.#isInFlow) {
      this.#checkPlace('mapping keys are not allowed in this context');
      this.#openBlock('mapping', this.#cursor);
    }
    this.#forgetKey();
    this.#mayBeKey = !this.#isInFlow;
    this.#add('key', 1);
  }

  /** Scans a colon, and inserts a `key` token before the pending possible key. */
  #scanValue(): void {
    const key = this.#keys.at(-1);
    if (key && this.#isOpen(key)) {
      const at = key.number - this.#taken;
      this.#tokens.splice(at, 0, { kind: 'key', line: key.line, text: '', isPlain: true });
      this.#openBlock('mapping', key, at);
      this.#keys[this.#keys.length - 1] = undefined;
      this.#mayBeKey = false;
    } else {
      if (!this.#isInFlow) {
        this.#checkPlace('mapping values are not allowed in this context');
        this.#openBlock('mapping', this.#cursor);
      }
      this.#mayBeKey = !this.#isInFlow;
    }
    this.#add('value', 1);
  }

  #checkPlace(problem: string): void {
    if (!this.#mayBeKey) throw this.#cursor.fault(problem);
  }

  #checkDepth(depth: number): void {
    if (depth > DEPTH_MAX) throw this.#cursor.fault(`exceeded max depth of ${DEPTH_MAX}`);
  }

  /** Opens a block if `column` is deeper than the current indentation. */
  #openBlock(
    kind: 'mapping' | 'sequence',
    { column, line }: { readonly column: number; readonly line: number },
    at = this.#tokens.length,
  ): void {
    if (this.#isInFlow || this.#indent >= column) return;
    this.#indents.push(this.#indent);
    this.#checkDepth(this.#indents.length);
    this.#indent = column;
    this.#tokens.splice(at, 0, { kind, line, text: '', isPlain: true });
  }

  #closeBlocks(column: number): void {
    while (!this.#isInFlow && this.#indent > column) {
      this.#put('end', this.#cursor.line);
      this.#indent = this.#indents.pop()!;
    }
  }

  #saveKey(): void {
    if (!this.#mayBeKey) return;
    this.#forgetKey();
    const { at, column, line } = this.#cursor;
    const isRequired = !this.#isInFlow && this.#indent === column;
    const number = this.#taken + this.#tokens.length;
    this.#keys[this.#keys.length - 1] = { number, at, line, column, isRequired };
  }

  #forgetKey(): void {
    if (this.#keys.at(-1)?.isRequired) throw this.#cursor.fault(NO_COLON);
    this.#keys[this.#keys.length - 1] = undefined;
  }

  /** Whether `key` can still become a key. Its colon must be on the same line, within `KEY_MAX`. */
  #isOpen(key: PossibleKey): boolean {
    const { at, line } = this.#cursor;
    if (key.line === line && key.at + KEY_MAX >= at) return true;
    if (key.isRequired) throw this.#cursor.fault(NO_COLON);
    const level = this.#keys.indexOf(key);
    this.#keys[level] = undefined;
    return false;
  }

  #scanName(): string {
    const cursor = this.#cursor;
    cursor.take();
    let name = '';
    while (NAME.test(cursor.peek())) name += cursor.take();
    if (name !== '' && (cursor.isGap() || '?:,]}%@`'.includes(cursor.peek()))) return name;
    throw cursor.fault('did not find expected alphabetic or numeric character');
  }

  /** Returns the tag with its handle expanded: `!!str` becomes `tag:yaml.org,2002:str`. */
  #scanTag(): string {
    const cursor = this.#cursor;
    const isWhole = cursor.peek(1) === '<';
    if (isWhole) cursor.skip(2);
    let tag = '';
    while (TAG.test(cursor.peek())) tag += cursor.take();
    if (isWhole && cursor.take() !== '>') throw cursor.fault("did not find the expected '>'");
    if (!cursor.isGap()) throw cursor.fault('did not find expected whitespace or line break');
    if (/^![\w-]+!/.test(tag)) throw new YamlError('found undefined tag handle', cursor.line);
    return tag.replace(/^!!/, 'tag:yaml.org,2002:');
  }
}

const NO_COLON = "could not find expected ':'";
