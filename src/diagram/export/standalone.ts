// Turns a rendered diagram into an SVG file in the light theme. Styles become plain attributes,
// because slide and drawing programs support little CSS.
import diagramCss from '../render/diagram.css?raw';
import linesCss from '../render/lines.css?raw';
import ringCss from '../ring/ring.css?raw';
import tokensCss from '../../styles/tokens.css?raw';
import type { Rect } from '../shapes/geometry.ts';
import { textWidth } from '../shapes/text.ts';
import { computeStyle, parseRules, type Style } from './cascade.ts';
import { escapeXml, formatElement, parseSvg, unescapeXml, type SvgElement } from './markup.ts';

export const SYSTEM_FONTS =
  "-apple-system, 'Segoe UI', Roboto, Helvetica, Arial, 'Liberation Sans', sans-serif";
const PADDING = 12;
const GEOMETRY = /^(?:[cr]?[xy]|[xy][12]|r|d|width|height|points|transform|text-anchor)$/;
const PAINT = /^(?:fill|stroke)(?:-|$)|^opacity$/;
const TEXT = /^(?:fill|font-size|font-weight|text-anchor|opacity)$/;

const rules = parseRules(linesCss + diagramCss + ringCss + tokensCss);
// Rewrite both themes' selectors to `html`. The light theme is declared last, so it then wins.
const themeRules = parseRules(tokensCss.replace(/:root(\[.*?\])?/g, 'html'));
const theme = computeStyle({ tag: 'html', attributes: {}, children: [] }, themeRules, {});
const rootStyle = pick(theme, /^(?!--)/);

/** The shapes of the first `<svg>` in `markup` with their styles applied, and its `viewBox`. */
export function flattenSvg(markup: string): { shapes: string; area: Rect; theme: Style } {
  // The Raft ring's CSS rules expect a `.q-ring` element around the <svg>.
  const attributes = markup.includes('q-ring-card') ? { class: 'q-ring' } : {};
  const frame: SvgElement = { tag: 'div', attributes, children: [] };
  const svg = parseSvg(markup, frame);
  const style = computeStyle(svg, rules, computeStyle(frame, rules, rootStyle, theme), theme);
  const [x = 0, y = 0, width = 0, height = 0] = svg.attributes['viewBox']!.split(' ').map(Number);
  return { shapes: formatChildren(svg, style), area: { x, y, width, height }, theme };
}

/** Exports the first `<svg>` in `markup`: a Kubernetes view or a Raft ring. */
export function standaloneSvg(markup: string, title: string): string {
  const { shapes, area: inner } = flattenSvg(markup);
  const [width, height] = [inner.width + 2 * PADDING, inner.height + 2 * PADDING];
  const area = { x: inner.x - PADDING, y: inner.y - PADDING, width, height };
  const content = [
    formatElement('title', {}, escapeXml(title)),
    formatElement('rect', { ...area, fill: theme['--q-ground'] }),
    shapes,
  ];
  const header = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: Object.values(area).join(' '),
    width,
    height,
    role: 'img',
    'font-family': SYSTEM_FONTS,
  };
  return `${formatElement('svg', header, content.join(''))}\n`;
}

function formatChildren({ children }: SvgElement, style: Style): string {
  return children.map((child) => (typeof child === 'string' ? '' : format(child, style))).join('');
}

function format(element: SvgElement, inherited: Style): string {
  const { tag, attributes, children } = element;
  if (tag === 'title') return '';
  const style = computeStyle(element, rules, inherited, theme);
  const geometry = pick(attributes, GEOMETRY);
  if (tag === 'g' || tag === 'a') {
    const content = formatChildren(element, style);
    return 'transform' in geometry ? formatElement('g', geometry, content) : content;
  }
  const paint = paintOf(style, tag === 'text' ? TEXT : PAINT);
  // Leave out click targets, and messages that only an animation shows.
  const isAnimated = paint['opacity'] === '0' || /opacity: 0;/.test(attributes['style'] ?? '');
  const isUnpainted = paint['fill'] === 'none' && (paint['stroke'] ?? 'none') === 'none';
  if (isUnpainted || isAnimated) return '';
  const text = children.filter((child) => typeof child === 'string').join('');
  return formatElement(tag, { ...geometry, ...paint, ...fit(element, text) }, text);
}

/** Holds a label to the width that the layout gave it, whichever font the viewer has. */
function fit({ attributes }: SvgElement, text: string): Style {
  const ringWidth = attributes['data-width'];
  if (ringWidth) return { textLength: ringWidth, lengthAdjust: 'spacingAndGlyphs' };
  const classes = attributes['class'] ?? '';
  const style = (['title', 'name', 'detail'] as const).find((name) =>
    classes.startsWith(`q-box-text is-${name}`),
  );
  if (style === undefined) return {};
  const textLength = String(textWidth(unescapeXml(text), style));
  return { textLength, lengthAdjust: 'spacingAndGlyphs' };
}

function paintOf(style: Style, properties: RegExp): Style {
  const paint = pick(style, properties);
  for (const name of ['fill', 'stroke']) {
    const colour = paint[name] === 'currentcolor' ? style['color'] : paint[name];
    if (colour === undefined) continue;
    // SVG 1.1 has neither `transparent` nor colours with an alpha channel.
    const [, opaque, alpha] = /^(#\w{6})(\w\w)$/.exec(colour) ?? [];
    paint[name] = colour === 'transparent' ? 'none' : (opaque ?? colour);
    if (alpha) paint[`${name}-opacity`] = (parseInt(alpha, 16) / 255).toFixed(2);
  }
  const weight = Number(paint['font-weight']);
  if (weight) paint['font-weight'] = String(weight - (weight % 100));
  return paint;
}

function pick(values: Readonly<Style>, names: RegExp): Style {
  return Object.fromEntries(Object.entries(values).filter(([name]) => names.test(name)));
}
