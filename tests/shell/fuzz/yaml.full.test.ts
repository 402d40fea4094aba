/** Compares the lab's YAML reader and writer with an independent parser, the `yaml` package. */
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import type { Json } from '../../../labs/cluster/api/index.ts';
import { parseDocuments, parseOneYaml } from '../../../labs/cluster/encoding/yaml/yaml.ts';
import { Random } from '../../../labs/cluster/kernel/index.ts';
import { formatYaml } from '../../../labs/shell/kubectl/printers/yaml.ts';
import { SEED } from './grammar.ts';
import { generateFile } from './yaml-files.ts';
import { generateValue } from './yaml-values.ts';
import { sampled } from '../../sampling.ts';

const CASES = sampled(20_000, { ci: 1_000, deep: 5_000 }).length;

/** Kubernetes reads YAML 1.1. Empty documents are dropped, as kubectl drops them. */
function parseWithPackage(text: string): Json[] {
  const documents = parseAllDocuments(text, { version: '1.1' });
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error) throw new Error(`FUZZ_SEED=${SEED} ${JSON.stringify(text)}: ${error.message}`);
  return documents.map((document) => document.toJS() as Json).filter((value) => value !== null);
}

test('multi-document files read the same as with the yaml package', () => {
  const random = new Random(SEED);
  for (let run = 0; run < CASES; run++) {
    const text = generateFile(random);
    // kubectl ends an unterminated last line with a newline before it parses anything.
    const values = parseWithPackage(text.endsWith('\n') ? text : `${text}\n`);
    expect(parseDocuments(text), `FUZZ_SEED=${SEED} ${JSON.stringify(text)}`).toEqual({ values });
  }
});

test('printed YAML reads back unchanged, alone and between other documents', () => {
  const random = new Random(SEED);
  for (let run = 0; run < CASES; run++) {
    const value = { spec: generateValue(random) };
    const text = formatYaml(value);
    const context = `FUZZ_SEED=${SEED} ${JSON.stringify(text)}`;
    expect(parseOneYaml(text), context).toEqual({ value });
    expect(parseDocuments(`${text}---\n${text}`), context).toEqual({ values: [value, value] });
    expect(parse(text), context).toEqual(value);
  }
});
