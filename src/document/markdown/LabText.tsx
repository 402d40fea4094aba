/* Displays the text of a Markdown lab. The file is untrusted, so its text is only ever text. */
import { h, type ComponentChild } from 'preact';
import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';
import { NameFinder, type Vocabulary } from '../../chapter/names/find-names.ts';
import { showName, showProse } from '../../chapter/names/show-names.ts';
import type { PathItem } from '../../progress/path/path-item.ts';
import { PathEntry } from '../../progress/path/PathParts.tsx';
import CommandBlock from './CommandBlock.tsx';
import FilledValues from './FilledValues.tsx';
import { findPublishedUrl, isExternalLink } from './lab-urls.ts';
import { ANCHOR_PREFIX } from './outline-sections.ts';
import type { PublishedLab } from './published-lab.ts';

type Urls = PublishedLab['urls'];

interface Props {
  nodes: readonly TextNode[];
  urls?: Urls;
  /** The list items that are a path's. */
  pathItems?: ReadonlyMap<TextNode, PathItem>;
  /** Marks the names that point at the diagram. */
  vocabulary?: Vocabulary | undefined;
}

const NO_NAMES = new NameFinder(undefined);

export default function LabText(props: Props) {
  return <>{props.nodes.map((node) => show(node, props, NO_NAMES))}</>;
}

/** `anchor` is what follows the `#` in a link to a heading. */
export function scrollToHeading(anchor: string): void {
  const headings = [...document.querySelectorAll(`[id^=${ANCHOR_PREFIX}]`)];
  const names = [anchor, anchor.toLowerCase()].map((name) => ANCHOR_PREFIX + name);
  headings.find(({ id }) => names.includes(id) || names.includes(encodeURI(id)))?.scrollIntoView();
}

function showChildren(
  node: Exclude<TextNode, string>,
  props: Props,
  outer: NameFinder,
): ComponentChild[] {
  if (!('children' in node)) return [];
  const tag = node.kind === 'element' ? node.tag : undefined;
  const [first] = node.children;
  if (tag === 'code' && typeof first === 'string' && node.children.length === 1)
    return [showName(first, outer.match(first))];
  const inherited = tag === undefined || tag === 'code' ? NO_NAMES : outer;
  const finder = tag === 'p' || tag === 'li' ? new NameFinder(props.vocabulary) : inherited;
  return node.children.map((child) => show(child, props, finder));
}

function show(node: TextNode, props: Props, finder: NameFinder): ComponentChild {
  if (typeof node === 'string') return showProse(node, finder);
  const item = props.pathItems?.get(node);
  if (item) {
    return <PathEntry item={item}>{showChildren(withoutCheckbox(node), props, finder)}</PathEntry>;
  }

  const { urls } = props;
  const children = showChildren(node, props, finder);
  switch (node.kind) {
    case 'element': {
      const { anchor, start, tag } = node;
      const id = anchor && ANCHOR_PREFIX + anchor;
      // A table scrolls sideways, so the keyboard must be able to reach it.
      return h(tag, { id, start, tabIndex: tag === 'table' ? 0 : undefined }, ...children);
    }
    case 'link': {
      const subject = finder.matchLink(node.url);
      return subject ? showName(children, subject) : showLink(node.url, children, urls);
    }
    case 'image': {
      const src = findPublishedUrl(node.url, urls);
      if (src !== undefined) return <img src={src} alt={node.alt} loading="lazy" />;
      return <em>{showLink(node.url, [`[Image${node.alt && `: ${node.alt}`}]`], urls)}</em>;
    }
    case 'code':
      return (
        <figure class="q-md-block not-content">
          {node.caption && <figcaption>{node.caption}</figcaption>}
          <pre tabIndex={0}>{node.text}</pre>
        </figure>
      );
    case 'fold':
      return (
        <details open={node.isOpen}>
          <summary>{node.summary.map((part) => show(part, props, NO_NAMES))}</summary>
          {children}
        </details>
      );
    case 'commands':
      return <CommandBlock block={node} />;
    case 'values':
      return <FilledValues {...node} />;
    case 'step':
      return <div id={`step-${node.id}`} data-step={node.id} />;
  }
}

/** An item of a task list starts with a drawn box, and a path has its own. */
function withoutCheckbox(node: Exclude<TextNode, string>): Exclude<TextNode, string> {
  if (node.kind !== 'element') return node;
  const [first, ...rest] = node.children;
  if (first === '☐ ' || first === '☑ ') return { ...node, children: rest };
  return typeof first === 'object'
    ? { ...node, children: [withoutCheckbox(first), ...rest] }
    : node;
}

function showLink(url: string, children: ComponentChild[], urls: Urls): ComponentChild {
  const published = findPublishedUrl(url, urls);
  if (published !== undefined) return <a href={published}>{children}</a>;
  if (isExternalLink(url)) {
    return (
      <a href={url} target="_blank" rel="external nofollow noopener noreferrer">
        {children}
      </a>
    );
  }
  if (!url.startsWith('#')) return children;
  // Following the link would replace the fragment, which may hold the whole lab.
  const scroll = (event: Event): void => {
    event.preventDefault();
    scrollToHeading(url.slice(1));
  };
  return (
    <a href={`#${ANCHOR_PREFIX}${url.slice(1)}`} onClick={scroll}>
      {children}
    </a>
  );
}
