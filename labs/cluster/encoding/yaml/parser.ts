import { YamlError } from './cursor.ts';
import { Scanner, type Token, type TokenKind } from './scanner.ts';

/** A syntax tree node, before scalars and aliases are resolved. */
export interface YamlNode {
  readonly kind: 'scalar' | 'map' | 'list' | 'alias';
  readonly text: string;
  /** Empty if the node has no explicit tag. */
  readonly tag: string;
  readonly isPlain: boolean;
  /** A list's items, or a map's keys and values, alternating. */
  readonly items: YamlNode[];
  /** The anchored node that an alias refers to. */
  readonly target?: YamlNode;
}

/**
 * Parses the first document, if there is one, and ignores the rest of the input.
 *
 * Source: go.yaml.in/yaml/v2 parserc.go, decode.go
 *
 * @throws YamlError on a syntax error.
 */
export function parseDocument(text: string): YamlNode | undefined {
  return new Parser(text).parse();
}

class Parser {
  readonly #scanner: Scanner;
  readonly #anchors = new Map<string, YamlNode>();

  constructor(text: string) {
    this.#scanner = new Scanner(text);
  }

  parse(): YamlNode | undefined {
    if (this.#isNext('stream end')) return undefined;
    const isExplicit = this.#parseDocumentStart();
    const ends: TokenKind[] = ['directive', 'document', 'document end', 'stream end'];
    // Only a document that starts with `---` may be empty.
    const root = isExplicit && this.#isNext(...ends) ? empty() : this.#parseNode('block');
    this.#scanner.peek();
    return root;
  }

  /** Skips the directives and `---`. Returns whether there was a `---`. */
  #parseDocumentStart(): boolean {
    let isNeeded = false;
    while (this.#isNext('directive')) {
      const { line, text } = this.#scanner.take();
      if (text.startsWith('%YAML') && !/^%YAML\s+1\.1\s*$/.test(text)) {
        throw new YamlError('found incompatible YAML document', line);
      }
      isNeeded = true;
    }
    const isExplicit = this.#isNext('document');
    if (isExplicit) this.#scanner.take();
    else if (isNeeded) this.#fail('did not find expected <document start>');
    return isExplicit;
  }

  #isNext(...kinds: readonly TokenKind[]): boolean {
    return kinds.includes(this.#scanner.peek().kind);
  }

  /** As in go-yaml, parser errors report a line number one lower than scanner errors. */
  #fail(problem: string): never {
    throw new YamlError(problem, this.#scanner.peek().line);
  }

  /** `entries` also allows a list whose dashes are at the same indentation as its parent key. */
  #parseNode(where: 'block' | 'entries' | 'flow'): YamlNode {
    const scanner = this.#scanner;
    if (this.#isNext('alias')) return this.#resolveAlias(scanner.take());
    const properties = { anchor: '', tag: '' };
    for (let count = 0; count < 2; count++) {
      const { kind } = scanner.peek();
      if ((kind !== 'anchor' && kind !== 'tag') || properties[kind] !== '') break;
      properties[kind] = scanner.take().text;
    }
    const { anchor, tag } = properties;
    const { isPlain, kind, text } = scanner.peek();
    const make = (of: YamlNode['kind'], content: Partial<YamlNode> = {}): YamlNode => {
      const node = { ...empty(), kind: of, tag, ...content };
      if (anchor !== '') this.#anchors.set(anchor, node);
      return node;
    };
    if (kind === 'entry' && where === 'entries') return this.#parseEntries(make('list'));
    if (kind === 'scalar') {
      scanner.take();
      return make('scalar', { text, isPlain });
    }
    if (kind === '[') return this.#parseFlowList(make('list'));
    if (kind === '{') return this.#parseFlowMap(make('map'));
    if (kind === 'sequence' && where !== 'flow') return this.#parseList(make('list'));
    if (kind === 'mapping' && where !== 'flow') return this.#parseMap(make('map'));
    if (anchor === '' && tag === '') this.#fail('did not find expected node content');
    return make('scalar');
  }

  #resolveAlias({ text }: Token): YamlNode {
    const target = this.#anchors.get(text);
    if (target) return { ...empty(), kind: 'alias', text, target };
    throw new YamlError(`unknown anchor '${text}' referenced`);
  }

  /** Parses a node, or returns an empty one if the next token is one of `ends`. */
  #parseBefore(where: 'block' | 'entries' | 'flow', ...ends: readonly TokenKind[]): YamlNode {
    return this.#isNext(...ends) ? empty() : this.#parseNode(where);
  }

  #parseList(list: YamlNode): YamlNode {
    this.#scanner.take();
    while (!this.#isNext('end')) {
      if (!this.#isNext('entry')) this.#fail("did not find expected '-' indicator");
      this.#scanner.take();
      list.items.push(this.#parseBefore('block', 'entry', 'end'));
    }
    this.#scanner.take();
    return list;
  }

  #parseEntries(list: YamlNode): YamlNode {
    while (this.#isNext('entry')) {
      this.#scanner.take();
      list.items.push(this.#parseBefore('block', 'entry', 'key', 'value', 'end'));
    }
    return list;
  }

  #parseMap(map: YamlNode): YamlNode {
    this.#scanner.take();
    while (!this.#isNext('end')) {
      if (!this.#isNext('key')) this.#fail('did not find expected key');
      this.#scanner.take();
      map.items.push(this.#parseBefore('entries', 'key', 'value', 'end'));
      if (this.#isNext('value')) {
        this.#scanner.take();
        map.items.push(this.#parseBefore('entries', 'key', 'value', 'end'));
      } else map.items.push(empty());
    }
    this.#scanner.take();
    return map;
  }

  #parseFlowList(list: YamlNode): YamlNode {
    this.#scanner.take();
    while (!this.#isNext(']')) {
      this.#passComma(list, ']');
      if (this.#isNext(']')) break;
      if (this.#isNext('key')) {
        this.#scanner.take();
        const key = this.#parseBefore('flow', 'value', ',', ']');
        list.items.push({ ...empty(), kind: 'map', items: [key, this.#parseFlowValue(']')] });
      } else list.items.push(this.#parseNode('flow'));
    }
    this.#scanner.take();
    return list;
  }

  #parseFlowMap(map: YamlNode): YamlNode {
    this.#scanner.take();
    while (!this.#isNext('}')) {
      this.#passComma(map, '}');
      if (this.#isNext('}')) break;
      if (this.#isNext('key')) {
        this.#scanner.take();
        map.items.push(this.#parseBefore('flow', 'value', ',', '}'), this.#parseFlowValue('}'));
      } else map.items.push(this.#parseNode('flow'), empty());
    }
    this.#scanner.take();
    return map;
  }

  #passComma({ items }: YamlNode, end: ']' | '}'): void {
    if (items.length === 0) return;
    if (!this.#isNext(',')) this.#fail(`did not find expected ',' or '${end}'`);
    this.#scanner.take();
  }

  #parseFlowValue(end: ']' | '}'): YamlNode {
    if (!this.#isNext('value')) return empty();
    this.#scanner.take();
    return this.#parseBefore('flow', ',', end);
  }
}

function empty(): YamlNode {
  return { kind: 'scalar', text: '', tag: '', isPlain: true, items: [] };
}
