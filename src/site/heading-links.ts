/* Starlight repeats an SVG icon beside every heading. heading-links.css draws it instead. */

const ICON = /(class="sl-anchor-icon">)<svg\b.*?<\/svg>/gs;

export function withoutHeadingIcons(html: string): string {
  return html.replace(ICON, '$1');
}
