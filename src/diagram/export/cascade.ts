// Applies the site's stylesheets without a browser, so that the build can export figures too.
// It knows only the CSS that render/*.css, ring.css and tokens.css use. If you use more there, run
// tests/browser/diagram-files.full.spec.ts, which compares each file with the browser's rendering.
import type { SvgElement } from './markup.ts';
import { parseSelector, splitList, type Selector } from './selectors.ts';

export type Style = Record<string, string>;

export interface Rule extends Selector {
  readonly style: Style;
}

/** Returns rules from the weakest to the strongest. `@media` and `@keyframes` are skipped. */
export function parseRules(css: string): Rule[] {
  const rules: Rule[] = [];
  const open: { selector: string; isSkipped: boolean; style: Style }[] = [];
  for (const [, raw = '', end] of css.replace(/\/\*.*?\*\//gs, '').matchAll(/([^{};]*)([{};])/g)) {
    const text = raw.trim();
    const outer = open.at(-1);
    if (end === '}') open.pop();
    else if (end === ';') {
      const [, name, value = ''] = /^([\w-]+):\s*(.*)$/s.exec(text) ?? [];
      if (outer && name) outer.style[name] = value;
    } else {
      const isAtRule = text.startsWith('@');
      const isSkipped = outer?.isSkipped === true || (isAtRule && !text.startsWith('@layer'));
      const selector = text.replaceAll('&', `:is(${outer?.selector})`);
      const style = {};
      open.push({ selector, isSkipped, style });
      if (isAtRule || isSkipped) continue;
      rules.push(...splitList(selector).map((one) => ({ ...parseSelector(one), style })));
    }
  }
  return rules.sort((a, b) => a.specificity - b.specificity);
}

/**
 * An element's style with every `var()` and `color-mix()` resolved. All properties inherit.
 * @param theme the root's variables, which are too many to copy into every element's style
 */
export function computeStyle(
  element: SvgElement,
  rules: readonly Rule[],
  inherited: Style,
  theme: Style = {},
): Style {
  const own: Style = {};
  for (const rule of rules) if (rule.matches(element)) Object.assign(own, rule.style);
  const resolve = (value: string): string => {
    const next = value.replace(/var\(([\w-]+)(?:,\s*([^()]*))?\)/g, (_, name, fallback = '') =>
      name in own ? resolve(own[name]!) : (inherited[name] ?? theme[name] ?? fallback),
    );
    return next === value ? mixColours(value) : resolve(next);
  };
  const resolved = Object.entries(own).map(([name, value]) => [name, resolve(value)]);
  return { ...inherited, ...Object.fromEntries(resolved) };
}

function mixColours(value: string): string {
  const [, first, percent, second] =
    /^color-mix\(in srgb, (\S+) (\d+)%, (\S+)\)$/.exec(value) ?? [];
  if (first === undefined || second === undefined) return value;
  const share = Number(percent) / 100;
  const hex = (channel: number): string => Math.round(channel).toString(16).padStart(2, '0');
  if (second === 'transparent') return first + hex(255 * share);
  const channel = (colour: string, at: number): number => parseInt(colour.slice(at, at + 2), 16);
  const mix = (at: number): number =>
    channel(first, at) * share + channel(second, at) * (1 - share);
  return `#${[1, 3, 5].map(mix).map(hex).join('')}`;
}
