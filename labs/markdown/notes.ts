/* The ways in which documentation tools mark a note or a warning, shown here as a bold label. */
import type { TextNode } from './text-node.ts';

const KINDS = 'alert|note|tip|info|important|warning|caution|danger';
/** Each captures the note's kind and, if it can have one, its title. */
const OPENINGS = [
  // GitHub
  String.raw`\[!(${KINDS})\]()`,
  // MkDocs
  String.raw`(?:!!!|\?\?\?\+?) (\w+)(?: "(.*)")?`,
  // Docusaurus
  String.raw`:::(${KINDS})(?:\[| )?([^\n\]]*)\]?`,
  // Hugo
  String.raw`\{\{[<%] *(${KINDS})\b(?:[^}]*title="([^"}]*)")?[^}]*\}\}`,
].map((opening) => new RegExp(String.raw`^${opening}\s*`, 'i'));
const CLOSING = new RegExp(String.raw`(?:^:::|\{\{[<%] */(?:${KINDS}) *[>%]\}\})$`, 'im');

/** Takes the contents of a paragraph. */
export function labelNote(paragraph: readonly TextNode[]): TextNode[] {
  const [first, ...rest] = paragraph.map((node) =>
    typeof node === 'string' ? node.replace(CLOSING, '') : node,
  );
  if (typeof first !== 'string') return first ? [first, ...rest] : [];
  const [marker, kind, title] = OPENINGS.map((form) => form.exec(first)).find(Boolean) ?? [];
  if (kind === undefined) return [first, ...rest];
  const name = kind[0]!.toUpperCase() + kind.slice(1).toLowerCase();
  const label = title ? `${name}: ${title}. ` : `${name}: `;
  return [
    { kind: 'element', tag: 'strong', children: [label] },
    first.slice(marker!.length),
    ...rest,
  ];
}
