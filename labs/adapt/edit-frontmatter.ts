/* Adds settings to a file's frontmatter, and leaves every other byte as it is. */
import { isMap, isNode, isScalar, isSeq, parseDocument, stringify } from 'yaml';

export interface Additions {
  readonly cluster: object | undefined;
  readonly setup: readonly string[];
  readonly quorate: object;
}

const STYLE = { lineWidth: 0, singleQuote: true, aliasDuplicateObjects: false } as const;
const STRAY = /^(?:\s|<!--(?:(?!-->)[^])*-->)*^(---|\+\+\+) *\n(?=[\w#])([^]*?)^\1 *$/m;

/** The lab's settings in frontmatter that isn't read, being TOML or below a comment, as YAML. */
export function copyStraySettings(text: string): string {
  const found = STRAY.exec(text);
  const [, fence, source = ''] = found?.index === 0 ? found : [];
  const keys = '^(?:title|type|cluster|clusterGeneration|setup|quorate)';
  if (fence === '---') {
    return source.match(new RegExp(`${keys}:.*\n(?:(?:[ -].*)?\n)*`, 'gm'))?.join('') ?? '';
  }
  // TOML's strings and arrays are also YAML.
  const value = String.raw` *= *(?:"(?!"").*|'(?!'').*|\[[^]*?\] *)\n`;
  const [top = '', ...tables] = source.split(/^(?=\[)/m);
  const pin = String.raw`^clusterGeneration *= *\d+.*\n`;
  const copied = top.match(new RegExp(`${keys}${value}|${pin}`, 'gm')) ?? [];
  const cluster = tables.find((table) => table.startsWith('[cluster]'))?.match(/^\w+ *=.*\n/gm);
  return [...copied, ...(cluster ? ['cluster:\n', ...cluster.map((line) => `  ${line}`)] : [])]
    .map((entry) => entry.replace(/ *= */, ': ').replaceAll(/\n(?!$)/g, '\n  '))
    .join('');
}

/**
 * @param lineCount the number of lines up to the end of the frontmatter, or zero
 * @param copied the YAML that new frontmatter starts with
 */
export function addSettings(
  text: string,
  lineCount: number,
  copied: string,
  additions?: Additions,
): string {
  const newline = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  const extend = (source: string): string =>
    additions ? extendYaml(source, additions, newline) : source;
  if (lineCount === 0) {
    const mark = text.startsWith('\ufeff') ? '\ufeff' : '';
    const yaml = extend(copied.replaceAll('\n', newline));
    return `${mark}---${newline}${yaml}---${newline}${text.slice(mark.length)}`;
  }
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const start = lines.findIndex((line) => line.includes('---')) + 1;
  const yaml = extend(lines.slice(start, lineCount - 1).join(''));
  return [...lines.slice(0, start), yaml, ...lines.slice(lineCount - 1)].join('');
}

function extendYaml(source: string, additions: Additions, newline: string): string {
  const { cluster, quorate, setup } = additions;
  // These replacements keep every offset.
  const plain = source.replaceAll(/\r(?!\n)/g, '\n').replaceAll('\u00a0', ' ');
  const document = parseDocument(plain, { schema: 'failsafe' });
  const { contents } = document;
  const list = setup.length > 0 ? document.get('setup', true) : undefined;
  const isFlow = isMap(contents) && contents.flow;
  if (isFlow || (isNode(list) && (!isSeq(list) || list.flow))) {
    // Lines can be added only to YAML's block style.
    if (isFlow) contents.flow = false;
    if (isSeq(list) && list.items.length > 0) list.flow = false;
    else if (isScalar(list) && list.value) document.set('setup', document.createNode([list]));
    else if (list) document.delete('setup');
    const restyled = document.toString({ lineWidth: 0 }).replace(/^\{\}\n/m, '');
    return extendYaml(restyled.replaceAll('\n', newline), additions, newline);
  }
  const format = (value: unknown, offset: number): string => {
    const indent = / *$/.exec(plain.slice(0, offset))![0];
    return stringify(value, STYLE)
      .replaceAll(/^(?=.)/gm, indent)
      .replaceAll('\n', newline);
  };
  const newSetup = setup.length > 0 && !list ? setup : undefined;
  const tail = format({ cluster, quorate, setup: newSetup }, contents?.range[0] ?? 0);
  if (!isSeq(list)) return source + tail;
  const [start, end] = list.range!;
  const at = plain.indexOf('\n', end - 1) + 1;
  return source.slice(0, at) + format(setup, start) + source.slice(at) + tail;
}
