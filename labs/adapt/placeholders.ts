/* The ways in which a runbook says “put your own value here”. */

const FORMS = [
  // A Hugo shortcode, which the site would have replaced.
  String.raw`\{\{[<%][^{}\n]{1,60}\}\}`,
  // Not a Go template's action, as in `-o go-template`.
  String.raw`\{\{ ?(?!end\b|else\b)(?:\$labels\.|\.Labels\.)?[A-Za-z][\w.-]{0,60} ?\}\}`,
  String.raw`(?<!<)<(?!none>|unknown>|pending>|nil>)\p{L}[\p{L}\w .:/|,#()-]{0,60}(?<! | \d)>`,
  // Only as a whole word, which rules out JSONPath, awk and globs.
  String.raw`(?<=^|[ =/@])\[(?!.-.|ERROR|WARN|INFO)[A-Za-z][\w-]{2,40}\](?=$|[\s:])`,
  String.raw`(?<=^|[ =/@])\{(?!end\}|print\}|next\}|exit\})[A-Za-z][\w-]{1,40}\}(?=$|[\s:])`,
];

export const PLACEHOLDER: string = FORMS.join('|');
const EVERY_PLACEHOLDER = new RegExp(PLACEHOLDER, 'gu');

export function findPlaceholders(text: string): string[] {
  const found = text.match(EVERY_PLACEHOLDER) ?? [];
  // A tag that is closed again is HTML.
  return found.filter((one) => !text.includes(`</${one.slice(1)}`));
}

/** The words in a placeholder or a name, in lowercase: `node name` for `<nodeName>`. */
export function describeName(name: string): string {
  const spaced = name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
  return (spaced.match(/[a-z]+|\d+/g) ?? []).join(' ');
}
