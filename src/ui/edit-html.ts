/* Reads and edits rendered HTML during the build. No page loads this. */
import { HTMLElement, parse, type Node } from 'node-html-parser';

export function parseHtml(html: string): HTMLElement {
  return parse(html, {
    // A team's page may leave out end tags.
    parseNoneClosedTags: true,
    blockTextElements: { script: true, style: true, textarea: true, title: true },
  });
}

export function editHtml(html: string, edit: (page: HtmlEditor) => void): string {
  const page = new HtmlEditor(html);
  edit(page);
  return page.toString();
}

/** A node's text, still escaped, with a space for each tag and for the elements in `skipped`. */
export function readWords(node: Node, skipped?: ReadonlySet<Node>): string {
  if (!(node instanceof HTMLElement)) return node.rawText;
  if (node.rawTagName === 'wbr') return '';
  const children = skipped?.has(node) ? [] : node.childNodes;
  return ` ${children.map((child) => readWords(child, skipped)).join('')} `;
}

export function escapeAttribute(value: string): string {
  return value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('>', '&gt;');
}

type Edit = readonly [from: number, to: number, html: string];

interface Tag {
  name: string;
  /** Still escaped. One that has no value is null. */
  readonly attributes: Record<string, string | null>;
}

/**
 * Collects edits by the parser's source ranges, and leaves every other byte as it is. The parser's
 * own `toString` would move omitted end tags, and drop the backslashes in a changed attribute.
 * `root` stays as it was parsed, and an edit inside a replaced node has no effect.
 */
export class HtmlEditor {
  readonly root: HTMLElement;
  readonly #html: string;
  readonly #edits: Edit[] = [];
  readonly #tags = new Map<HTMLElement, Tag>();

  constructor(html: string, root = parseHtml(html)) {
    this.#html = html;
    this.root = root;
  }

  select(selector: string): HTMLElement[] {
    return this.root.querySelectorAll(selector);
  }

  replace({ range }: Node, html: string): void {
    this.#edits.push([...range, html]);
  }

  remove(selector: string): void {
    for (const element of this.select(selector)) this.replace(element, '');
  }

  /** Removes an element's tags, and keeps its content. */
  unwrap(element: HTMLElement): void {
    const contentStart = this.#html.indexOf('>', attributesEndOf(element)) + 1;
    this.#edits.push([element.range[0], contentStart, ''], ...this.#editEndTag(element, ''));
  }

  insertBefore({ range: [start] }: Node, html: string): void {
    this.#edits.push([start, start, html]);
  }

  insertAfter({ range: [, end] }: Node, html: string): void {
    this.#edits.push([end, end, html]);
  }

  rename(element: HTMLElement, name: string): void {
    this.#tagOf(element).name = name;
    this.#edits.push(...this.#editEndTag(element, `</${name}>`));
  }

  /** `true` sets an attribute that has no value, and `false` removes one. */
  setAttribute(element: HTMLElement, name: string, value: string | boolean): void {
    const { attributes } = this.#tagOf(element);
    if (value === false) delete attributes[name];
    else attributes[name] = value === true ? null : escapeAttribute(value);
  }

  toString(): string {
    const tags = [...this.#tags].map(([element, tag]): Edit => [
      element.range[0],
      attributesEndOf(element),
      formatTag(tag),
    ]);
    // At one place, insertions come first, and then the outermost edit.
    const rank = ([from, to]: Edit): number => (from === to ? this.#html.length + 1 : to);
    const edits = [...this.#edits, ...tags].sort((a, b) => a[0] - b[0] || rank(b) - rank(a));
    let [result, end] = ['', 0];
    for (const [from, to, html] of edits) {
      if (from < end) continue;
      result += this.#html.slice(end, from) + html;
      end = to;
    }
    return result + this.#html.slice(end);
  }

  #tagOf(element: HTMLElement): Tag {
    const { rawTagName: name, rawAttributes } = element;
    if (!this.#tags.has(element))
      this.#tags.set(element, { name, attributes: { ...rawAttributes } });
    return this.#tags.get(element)!;
  }

  #editEndTag({ range: [, end], rawTagName }: HTMLElement, html: string): Edit[] {
    const tag = `</${rawTagName}>`;
    return this.#html.endsWith(tag, end) ? [[end - tag.length, end, html]] : [];
  }
}

function attributesEndOf(element: HTMLElement): number {
  return element.range[0] + `<${element.rawTagName} ${element['rawAttrs']}`.trimEnd().length;
}

/** Up to its last attribute. */
function formatTag({ name, attributes }: Tag): string {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === null ? key : `${key}="${value.replaceAll('"', '&quot;')}"`,
  );
  return [`<${name}`, ...pairs].join(' ');
}
