/*
 * Checks a team's page for common mistakes before it's compiled: a wrong encoding, smart quotes,
 * and mistyped or missing imports. The compiler's errors for these are misleading or don't name the
 * page.
 */

/** A smart quote that opens a string in an import or a tag's attribute. */
const TYPOGRAPHIC = /^(?:import\b.*|(?:[ \t]*<[A-Z].*)?[ \t]*[a-z]\w*=)[“”„‘’]/gm;

/** An import from `#course/`. */
const IMPORT = /^import\b.*['"](#course\/[^'"]*)['"]/gm;

const TAG = /<([A-Z]\w*)/g;

/** Code blocks and inline code, which aren't checked. */
const SHOWN = /^```.*?^```|`[^`\n]*`/gms;

/** Returns an error message, or '' if the page is fine. `courseFiles` lists the allowed imports. */
export function findPageError(bytes: Uint8Array, courseFiles: readonly string[]): string {
  let whole: string;
  try {
    whole = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return 'This file is not in UTF-8. Save it again with that encoding.';
  }
  const text = whole.replace(SHOWN, (code) => code.replaceAll(/[^\n]/g, ' '));
  const at = ({ index }: { readonly index: number }): string =>
    `Line ${text.slice(0, index).split('\n').length}`;

  const [quoted] = text.matchAll(TYPOGRAPHIC);
  if (quoted) return `${at(quoted)} has typographic quotes where code needs straight ones, ' or ".`;

  const foreign = [...text.matchAll(IMPORT)].find(([, file]) => !courseFiles.includes(file!));
  if (foreign) {
    return `${at(foreign)} imports '${foreign[1]}'. The course has ${courseFiles.join(', ')}.`;
  }

  for (const tag of text.matchAll(TAG)) {
    const [, name = ''] = tag;
    const file = courseFiles.find((one) => one.endsWith(`/${name}.astro`));
    const isImported = new RegExp(`^import\\b.*\\b${name}\\b`, 'm').test(text);
    if (!file || isImported) continue;
    const line = `\`import ${name} from '${file}';\``;
    return `${at(tag)} uses <${name}>. Add ${line} below the frontmatter.`;
  }
  return '';
}
