// Generates the text of `kubectl explain` for the types in the type table.

const LINE_MAX = 98;

/**
 * @param {readonly import('./go-packages.mjs').GoPackage[]} packages
 * @param {readonly string[]} names
 */
export function makeDescriptionTable(packages, names) {
  const [docs, needed, words, inlined] = [new Map(), new Set(), new Map(), new Map()];
  for (const one of packages) {
    readDocs(docs, one.docs);
    readTypes(needed, words, one.types);
    readInlined(inlined, one.types);
  }
  const body = names.flatMap((name) => {
    const known = words.get(name);
    if (known !== undefined) return [`${name} = ${known.sort().join(' ')}`];
    const lines = withInlined(inlined, name).flatMap((one) => describe(docs, needed, one, name));
    return lines.length > 0 ? [name, ...lines] : [];
  });
  return `${header()}export const descriptionTable = \`\n${body.join('\n')}\n\`;\n`;
}

/** If two types have the same name, the first one wins, as it does in the table of types. */
function readDocs(docs, source) {
  for (const [, name, fields] of source.matchAll(/^var map_(\w+) = map.*?\{\n(.*?)^\}/gms)) {
    if (docs.has(name)) continue;
    const pairs = [...fields.matchAll(/^\t("[^"]*"): *("(?:[^"\\]|\\.)*"),$/gm)];
    docs.set(name, new Map(pairs.map(([, key, text]) => [JSON.parse(key), JSON.parse(text)])));
  }
}

function readTypes(needed, words, source) {
  for (const [, comment, name] of source.matchAll(/((?:^\/\/[^\n]*\n)+)^type (\w+) string$/gm)) {
    if (!/\+enum/.test(comment) || words.has(name)) continue;
    const values = source.matchAll(new RegExp(`^\\t\\w+ +${name} *= *"([^"]*)"`, 'gm'));
    words.set(
      name,
      [...values].map(([, value]) => value),
    );
  }
  for (const [, name, fields] of source.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)) {
    let comment = '';
    for (const line of fields.split('\n')) {
      const field = /`json:"([^",]+)(,omitempty)?/.exec(line);
      const isOptional = field?.[2] !== undefined || /\+optional/.test(comment);
      if (field && !isOptional) needed.add(`${name}.${field[1]}`);
      comment = /^\s*\/\//.test(line) ? comment + line : '';
    }
  }
}

/** Finds the structs whose fields appear as another's, such as ProbeHandler's in Probe. */
function readInlined(inlined, source) {
  for (const [, name, fields] of source.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)) {
    if (inlined.has(name)) continue;
    const inner = [...fields.matchAll(/(\w+)\s+`json:"(?:,inline)?"/g)].map(([, type]) => type);
    // `descriptions.ts` looks up TypeMeta's fields itself, so that every kind needn't repeat them.
    inlined.set(
      name,
      inner.filter((type) => type !== 'TypeMeta'),
    );
  }
}

function withInlined(inlined, name) {
  return [name, ...(inlined.get(name) ?? []).flatMap((inner) => withInlined(inlined, inner))];
}

/** Describes the fields of `name`, which is either `owner` itself or inlined in it. */
function describe(docs, needed, name, owner) {
  return [...(docs.get(name) ?? [])].flatMap(([field, text]) => {
    if (field === '' && name !== owner) return [];
    const mark = needed.has(`${name}.${field}`) ? '!' : '';
    return wrap(`  ${field}${mark} | ${text.replaceAll('\n', ' ¶ ')}`);
  });
}

function wrap(text) {
  const lines = [''];
  for (const word of text.split(/(?<=\S) +/)) {
    const longer = lines.at(-1) + (lines.at(-1) === '' ? '' : ' ') + word;
    if (longer.length <= LINE_MAX || lines.at(-1).trim() === '') lines[lines.length - 1] = longer;
    else lines.push(`    ${word}`);
  }
  return lines.map((line) => escapeWide(line.replace(/[`\\]|\$\{/g, '\\$&')));
}

/** One character beyond Latin-1 would double the memory that V8 needs for the file's source. */
function escapeWide(line) {
  return line.replace(/[^\0-\xff]/gu, (wide) => `\\u{${wide.codePointAt(0).toString(16)}}`);
}

function header() {
  return `/**
 * The text of \`kubectl explain\`. Each type is followed by its own description and one for each
 * field. \`!\` marks a required field, \`=\` lists an enum's values, and \`¶\` is a line break.
 *
 * \`npm run tables\` writes this file.
 *
 * Source: k8s.io/api and k8s.io/apimachinery, release 1.36, from which the text is quoted
 */
`;
}
