// The links of the text. Authors write `/quorum/`, wherever the site will stand; when it is built
// to stand below a path, this step puts the path before them. Components ask src/link-to.ts.

/** A step of Sätteri, Astro's Markdown processor: for links, and for `href`s of components. */
export function belowPath(base) {
  const path = base.replace(/\/$/, '');
  const place = (href) => (/^\/(?!\/)/.test(href) ? path + href : href);
  const placeAttribute = (attribute) =>
    attribute.name === 'href' && typeof attribute.value === 'string'
      ? { ...attribute, value: place(attribute.value) }
      : attribute;
  const visit = (node) =>
    node.attributes.some(({ name }) => name === 'href')
      ? { ...node, attributes: node.attributes.map(placeAttribute) }
      : undefined;
  return {
    name: 'quorate:text-links',
    element: {
      filter: ['a'],
      visit(node, context) {
        const { href } = node.properties;
        if (typeof href === 'string') context.setProperty(node, 'href', place(href));
      },
    },
    mdxJsxFlowElement: { filter: [], visit },
    mdxJsxTextElement: { filter: [], visit },
  };
}
