// The exporter applies the stylesheets itself, so this compares its results with the browser's.
import { readPages } from '../../scripts/build/built-site.mjs';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

/** Runs in the page. Returns the paint styles of each visible shape. */
function readPaint(svg: Element): string[] {
  const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!;
  const pixelOf = (colour: string, opacity: string): string => {
    canvas.reset();
    canvas.globalAlpha = Number(opacity);
    canvas.fillStyle = colour === 'none' ? 'transparent' : colour;
    canvas.fillRect(0, 0, 1, 1);
    return canvas.getImageData(0, 0, 1, 1).data.join(' ');
  };
  return [...svg.querySelectorAll('rect, path, polyline, circle, text')].flatMap((shape) => {
    const style = getComputedStyle(shape);
    const fill = pixelOf(style.fill, style.fillOpacity);
    const colours = `${fill} ${pixelOf(style.stroke, style.strokeOpacity)}`;
    if (style.opacity === '0' || /^[0 ]+$/.test(colours)) return [];
    const isText = shape.tagName === 'text';
    const rest = isText
      ? [style.fontSize, style.textAnchor]
      : [style.strokeWidth, style.strokeDasharray];
    return `${shape.tagName} ${rest.join(' ')} | ${colours}`;
  });
}

/** Allows a small difference in each channel, because mixed colours may be rounded differently. */
function isAlike(one: string, other = ''): boolean {
  const [shape, colours = ''] = one.split(' | ');
  const [otherShape, otherColours = ''] = other.split(' | ');
  const channels = otherColours.split(' ').map(Number);
  const isClose = (value: string, at: number): boolean => Math.abs(+value - channels[at]!) <= 3;
  return shape === otherShape && colours.split(' ').every(isClose);
}

test.use({ colorScheme: 'light', viewport: { width: 390, height: 844 } });

const withFigures = readPages()
  .filter(({ html }) => html.includes('href="/diagrams/'))
  .map(({ address }) => address);

for (const address of sampled(withFigures, { ci: ['/reference/kube-apiserver/'] })) {
  test(`the downloads of ${address} are painted like its figures`, async ({ page, context }) => {
    const file = await context.newPage();
    await page.goto(address);
    for (const figure of await page.locator('figure.figure').all()) {
      const shown = await figure.locator('svg').first().evaluate(readPaint);
      // A quick answer shows one distribution's figure at a time.
      const includeHidden = address.startsWith('/answers/');
      const link = figure.getByRole('link', { name: 'Download SVG', includeHidden });
      const href = await link.getAttribute('href');
      await file.goto(href!);
      // The first shape is the background.
      const saved = (await file.locator('svg').evaluate(readPaint)).slice(1);
      expect(saved.map((paint, at) => (isAlike(paint, shown[at]) ? shown[at] : paint))).toEqual(
        shown,
      );
    }
  });
}
