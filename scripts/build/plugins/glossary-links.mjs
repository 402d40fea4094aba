// Gives each `/glossary/#term` link a tooltip with the term's definition from the glossary's page.
// src/styles/glossary.css shows it, so pages need no script for this.
import { markdownToHast } from 'satteri';
import { parseHtml } from '../../../src/ui/edit-html.ts';

const LINK = /^\/glossary\/?#(.+)$/;
const HEADING = /^h[1-6]$/;

/** @typedef {Map<string, import('hast').ElementContent[]>} Definitions */

/**
 * Maps each anchor to the paragraph under its heading. It's empty for a heading that only groups
 * terms. An `<a id>` above a heading is an older anchor for the same term.
 * @param {string} source @returns {Definitions}
 */
export function parseGlossary(source) {
  const blocks = markdownToHast(source).children.filter(({ type }) => type !== 'text');
  const definitions = new Map();
  let aliases = [];
  blocks.forEach((block, at) => {
    aliases.push(
      ...parseHtml(textOf(block))
        .querySelectorAll('a[id]')
        .map(({ id }) => id),
    );
    if (!HEADING.test(block.tagName)) return;
    const next = blocks[at + 1];
    const isDefined = next?.tagName === 'p' && !textOf(next).startsWith('<');
    const definition = isDefined ? withoutSeeAlso(next.children).flatMap(withoutLinks) : [];
    for (const id of [...aliases, slugOf(textOf(block))]) {
      if (!definitions.has(id)) definitions.set(id, definition);
    }
    aliases = [];
  });
  return definitions;
}

/**
 * A Sätteri plugin for one page. A link to an unknown term is left for the link check, which
 * fails on the course's pages and only warns about a team's.
 * @param {() => Definitions} readDefinitions
 */
export function addDefinitions(readDefinitions) {
  let definitions;
  let count = 0;
  const visit = (node, context) => {
    const href = node.properties?.href ?? node.attributes?.find((a) => a.name === 'href')?.value;
    const term = LINK.exec(href)?.[1];
    if (term === undefined) return;
    definitions ??= readDefinitions();
    const definition = definitions.get(term);
    if (definition === undefined) return;
    // In a heading, the definition would become part of the anchor and the table of contents.
    if (definition.length === 0 || HEADING.test(context.parent(node).tagName)) return;
    const id = `definition-${++count}`;
    context.setProperty(node, 'aria-describedby', id);
    context.setProperty(node, 'interestfor', id);
    const properties = { id, role: 'tooltip', popover: 'hint', hidden: true };
    const tooltip = span({ ...properties, 'data-pagefind-ignore': '' }, definition);
    context.wrapNode(node, span({ className: ['glossary-term'] }, [tooltip]));
  };
  const links = { filter: ['a'], visit };
  return { name: 'quorate:glossary-links', element: links, mdxJsxTextElement: links };
}

function span(properties, children) {
  return { type: 'element', tagName: 'span', properties, children };
}

function textOf(node) {
  return node.value ?? node.children?.map(textOf).join('') ?? '';
}

function slugOf(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

/** A closing "See [chapter]." is no use without its link. */
function withoutSeeAlso(nodes) {
  const seeAlso = /\sSee\s$/;
  const at = nodes.findIndex(({ value }) => seeAlso.test(value));
  if (at < 0) return nodes;
  return [...nodes.slice(0, at), { type: 'text', value: nodes[at].value.replace(seeAlso, '') }];
}

/** A tooltip can't take focus, so it must not contain links. */
function withoutLinks(node) {
  if (node.type === 'text') return [{ type: 'text', value: node.value.replace(/\b'/g, '’') }];
  const children = node.children?.flatMap(withoutLinks) ?? [];
  if (node.type !== 'element' || node.tagName === 'a') return children;
  return [{ type: 'element', tagName: node.tagName, properties: {}, children }];
}
