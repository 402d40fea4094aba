/* Reads `--cluster`: a playground's name, a file with a `cluster:` block, or a designer URL. */
import { DEFAULT_DESIGN, spread, type Design } from '../../designer/design.ts';
import { parseDesignQuery } from '../../designer/url.ts';
import { readCluster } from '../../markdown/cluster.ts';
import { LabFileError } from '../../markdown/index.ts';
import { decodeLabFile, dedent, normalizeText } from '../../markdown/text.ts';
import { Field } from '../../markdown/yaml-fields.ts';
import { designOf } from '../design-of.ts';
import { fromCaller } from '../../host/node/caller-path.ts';
import { formatError, readLabBytes } from '../../host/node/read-markdown.ts';
import { InputError } from './options.ts';

const DEFAULT_CLUSTER = spread({ ...DEFAULT_DESIGN, workers: 6, loadBalancers: 2 }, 3);
const SETTING = new RegExp(`^(${Object.keys(DEFAULT_DESIGN).join('|')}):`);

export function readDesign(value: string | undefined, warn: (message: string) => void): Design {
  if (value === undefined) return DEFAULT_CLUSTER;
  if (/^https?:\/\/|\?/.test(value)) return readUrl(value, warn);
  const name = value.replace(/^playground\//, '');
  const isFile = /[./\\]/.test(name);
  let design: Design;
  try {
    design = designOf(
      readCluster(isFile ? findBlock(value) : Field.parse(JSON.stringify(name), 1)),
    );
  } catch (error) {
    const message = isFile ? formatError(value, error) : (error as Error).message;
    throw new InputError(message, { cause: error });
  }
  if (design.controlPlanes > 0 && design.loadBalancers > 0) return design;
  throw new InputError(`A drill needs a control plane and a load balancer, unlike ${value}.`);
}

/** The design is in the URL itself, so nothing is downloaded. */
function readUrl(url: string, warn: (message: string) => void): Design {
  const [address = ''] = url.split('#');
  const [, path = '', query = ''] = /^([^?]*)\??(.*)$/s.exec(address)!;
  if (path !== '' && !/\/designer\/?$/.test(path)) {
    throw new InputError('--cluster takes only URLs of the designer, which contain /designer/.');
  }
  const parsed = parseDesignQuery(query);
  if ('error' in parsed) throw new InputError(`Invalid --cluster URL. ${parsed.error}`);
  if (parsed.compared) warn('The URL compares two designs. The drill uses the first.');
  return parsed.design;
}

/** Finds the block wherever it is: in YAML, JSON, a lab's frontmatter or an earlier report. */
function findBlock(path: string): Field {
  const text = normalizeText(decodeLabFile(readLabBytes(fromCaller(path))));
  // JSON is also YAML, once it has no tabs, code fence or comments.
  const json = text.replaceAll('\t', ' ').replaceAll(/^ *(?:```|~~~|\/\/).*/gm, '');
  if (/^\s*\{\s*["“]/.test(json)) return parseBlock(json, 1, 'JSON');
  const lines = dedent(text.split('\n'));
  const start = lines.findIndex((line) => /^(["']?)cluster\1 *:/.test(line));
  if (start === -1) throw new LabFileError(1, 'No line starts with `cluster:`.');
  const next = lines.findIndex((line, at) => at > start && /^[^\s#}]/.test(line));
  const stray = SETTING.exec(lines[next] ?? '')?.[1];
  if (stray) throw new LabFileError(next + 1, `Indent \`${stray}\` below the \`cluster:\` line.`);
  const block = lines.slice(start, next === -1 ? undefined : next).join('\n');
  return parseBlock(block, start + 1, 'YAML');
}

function parseBlock(text: string, firstLine: number, format: 'JSON' | 'YAML'): Field {
  let root: Field;
  try {
    root = Field.parse(text, firstLine);
  } catch (error) {
    if (!(error instanceof LabFileError)) throw error;
    const tab = text.split('\n').findIndex((line) => /^ *\t\s*[^\s#]/.test(line));
    if (tab >= 0) throw new LabFileError(firstLine + tab, 'Indent with spaces, not tabs.');
    const message = error.message.replace(/The frontmatter.*?YAML/, `This isn’t valid ${format}`);
    throw new LabFileError(error.line, message);
  }
  return root.fields().get('cluster') ?? root.fail('Put the settings under a `cluster` key.');
}
