/**
 * Generates multi-document manifest files that use every style of YAML. The files stay within what
 * kubectl and the YAML specification agree on; tests/cluster/api/yaml.test.ts lists the
 * differences.
 */
import type { Random } from '../../../labs/cluster/kernel/index.ts';

const DEPTH_MAX = 3;

const WORDS = ['a', 'nginx:1.27', 'b c', 'é😀', 'a#b', '--flag=x', 'http://lb/x', "it's", 'a---'];
const TYPED = 'true False yes off ~ null 0 -12 +7 0400 0x1F 1_000 1.5 .5 1.0e+3 1.2.3'.split(' ');
const TAGGED = ['!!str 12', '!!str yes', '!!int "12"', '!!float 1.5', '!!null ""'];
const QUOTED = ['a', ' ', '  ', '\t', ': ', ' #', '---', '...', '{', ']', '*a', 'é😀', '12', 'no'];
const ESCAPES = String.raw`\n \t \\ \" \0 \e \x41 \u00e9 \U0001F600 \_ \N \L '`.split(' ');
const BLOCK_LINES = ['one', 'a: b', '# text', '- x', '---', '...', '"q', 'end  ', 'a\tb', '\\n'];
const COMMENTS = ['#', '# note', '# a: |', '# ---', "# it's"];
const SEPARATORS = ['---', '---', '--- ', '---\t', '--- # next'];

export function generateFile(random: Random): string {
  const count = random.int(1, 5);
  const documents = Array.from({ length: count }, () => new DocumentGenerator(random).generate());
  let text = random.pick(['', '', '---\n', '# header\n---\n', '\n--- # first\n']);
  text += documents.reduce((before, next) => `${before}${random.pick(SEPARATORS)}\n${next}`);
  text += random.pick(['', '', '', '---\n']);
  if (random.chance(0.3)) text = text.replace(/\n$/, '');
  if (random.chance(0.2)) text = text.replaceAll('\n', '\r\n');
  return random.chance(0.1) ? `\ufeff${text}` : text;
}

/** In every method, `indent` is the column of the enclosing key or dash. */
class DocumentGenerator {
  readonly #random: Random;
  readonly #anchors: string[] = [];
  readonly #mapAnchors: string[] = [];
  #names = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  generate(): string {
    const random = this.#random;
    if (random.chance(0.15)) return random.pick(['', '\n', '# empty\n', '  \n\n']);
    // With these fields, a real kubectl accepts the file too.
    const name = `n${random.hex(8)}`;
    if (random.chance(0.1)) {
      const header = `"apiVersion": "test/v1", "kind": "Sample", "metadata": {"name": "${name}"}`;
      return `{${header}, "spec": ${this.#flow(0, 1)}}\n`;
    }
    const header = `apiVersion: test/v1\nkind: Sample\nmetadata: {name: ${name}}\n`;
    return header + this.#map(0, 0) + random.pick(['', '', '', '...\n', '... # end\n']);
  }

  #repeat(min: number, max: number, make: () => string): string[] {
    return Array.from({ length: this.#random.int(min, max + 1) }, make);
  }

  #lineEnd(): string {
    return `${this.#random.pick(['', '', '', '  ', ` ${this.#random.pick(COMMENTS)}`])}\n`;
  }

  #key(): string {
    const name = `k${this.#names++}`;
    return this.#random.pick([name, name, `a.io/${name}`, `${name} b`, `"${name}: "`, `'${name}'`]);
  }

  #map(indent: number, depth: number): string {
    const random = this.#random;
    const margin = ' '.repeat(indent);
    const isMerged = this.#mapAnchors.length > 0 && random.chance(0.3);
    const merge = isMerged ? `${margin}<<: *${random.pick(this.#mapAnchors)}\n` : '';
    const entries = this.#repeat(1, 3, () => {
      const comment = random.chance(0.1) ? `${margin}${random.pick(COMMENTS)}\n` : '';
      const key = random.chance(0.05) ? `? ${this.#key()}\n${margin}` : this.#key();
      return `${comment}${margin}${key}:${this.#value(indent, depth + 1, true)}`;
    });
    return merge + entries.join(random.pick(['', '', '\n']));
  }

  #list(indent: number, depth: number): string {
    const items = this.#repeat(1, 3, () => {
      const dash = `${' '.repeat(indent)}-`;
      if (depth >= DEPTH_MAX || this.#random.chance(0.7)) {
        return dash + this.#value(indent, depth + 1, false);
      }
      const isMap = this.#random.chance(0.7);
      const nested = isMap ? this.#map(indent + 2, depth + 1) : this.#list(indent + 2, depth + 1);
      return dash + nested.slice(indent + 1);
    });
    return items.join('');
  }

  /** Everything after a colon or dash, through the value's last line break. */
  #value(indent: number, depth: number, isInMap: boolean): string {
    const random = this.#random;
    if (this.#anchors.length > 0 && random.chance(0.1)) {
      return ` *${random.pick(this.#anchors)}${this.#lineEnd()}`;
    }
    const scalars = ['block', 'block', 'plain', 'flow', 'flow', 'empty'] as const;
    const style = random.pick(depth > DEPTH_MAX ? scalars : ([...scalars, 'map', 'list'] as const));
    const anchor = random.chance(0.15) ? `a${this.#names++}` : '';
    const text = {
      block: () => ` ${this.#blockScalar(indent)}`,
      plain: () => ` ${this.#multiLinePlain(indent)}${this.#lineEnd()}`,
      flow: () => ` ${this.#flow(indent, depth)}${this.#lineEnd()}`,
      empty: () => this.#lineEnd(),
      map: () => this.#lineEnd() + this.#map(indent + random.int(1, 5), depth),
      list: () => this.#lineEnd() + this.#list(indent + random.int(isInMap ? 0 : 1, 4), depth),
    }[style]();
    if (anchor === '') return text;
    // Register the anchor after generating its value, so that the value can't alias itself.
    this.#anchors.push(anchor);
    if (style === 'map') this.#mapAnchors.push(anchor);
    return ` &${anchor}${text}`;
  }

  #blockScalar(indent: number): string {
    const random = this.#random;
    const increment = random.int(1, 10);
    const margin = ' '.repeat(indent + increment);
    const isExplicit = random.chance(0.4);
    const indicators = [random.pick(['', '-', '+']), isExplicit ? String(increment) : ''];
    if (random.chance(0.5)) indicators.reverse();
    const header = random.pick(['|', '>']) + indicators.join('') + this.#lineEnd();
    const emptyLines = (): string =>
      random.chance(0.3)
        ? this.#repeat(1, 2, () => random.pick(['\n', `${margin}\n`])).join('')
        : '';
    // Without an indentation indicator, the first line sets the margin.
    let mayIndent = isExplicit;
    const lines = this.#repeat(0, 4, () => {
      const extra = mayIndent ? random.pick(['', '', ' ', '   ', '\t']) : '';
      mayIndent = true;
      return `${emptyLines()}${margin}${extra}${random.pick(BLOCK_LINES)}\n`;
    });
    return header + lines.join('') + (lines.length > 0 ? emptyLines() : random.pick(['', '\n']));
  }

  /** A line break inside a value. */
  #continuation(indent: number): string {
    const lineBreak = this.#random.pick(['\n', '\n', ' \n', '\n\n', '\n\n\n']);
    return lineBreak + ' '.repeat(indent + this.#random.int(1, 4));
  }

  #multiLinePlain(indent: number): string {
    const word = (): string => this.#random.pick(WORDS);
    return word() + this.#repeat(0, 2, () => this.#continuation(indent) + word()).join('');
  }

  #quoted(indent: number): string {
    const random = this.#random;
    const isDouble = random.chance(0.5);
    const escapes = isDouble ? [...ESCAPES, `\\\n${' '.repeat(indent + 1)}x`] : ["''", '"', '\\'];
    const parts = this.#repeat(0, 5, () =>
      random.chance(0.15)
        ? this.#continuation(indent)
        : random.pick(random.chance(0.3) ? escapes : QUOTED),
    );
    return isDouble ? `"${parts.join('')}"` : `'${parts.join('')}'`;
  }

  #flow(indent: number, depth: number): string {
    const random = this.#random;
    if (depth > DEPTH_MAX || random.chance(0.6)) {
      if (random.chance(0.5)) return this.#quoted(indent);
      return random.pick(random.pick([WORDS, TYPED, TYPED, TAGGED]));
    }
    const isMap = random.chance(0.5);
    const gap = (): string => random.pick(['', ' ', this.#lineEnd() + ' '.repeat(indent + 1)]);
    const items = this.#repeat(0, 3, () => {
      const key = isMap || random.chance(0.1) ? `${this.#key()}: ` : '';
      return gap() + key + this.#flow(indent, depth + 1);
    });
    const body = items.join(',') + (items.length > 0 && random.chance(0.2) ? ',' : '') + gap();
    return isMap ? `{${body}}` : `[${body}]`;
  }
}
