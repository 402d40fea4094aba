import { expect, test } from 'vitest';
import { editHtml, parseHtml, readWords } from '../../../src/ui/edit-html.ts';

test('an edit leaves every other byte, even omitted end tags and backslashes', () => {
  const pageWith = (attributes: string): string =>
    `<!-- a --><ul><li>One<li><a title="a > \\n &amp; b"${attributes}>Two</a></ul><path d='M0'/>`;
  const edited = editHtml(pageWith(' hidden'), (page) => {
    const [link] = page.select('a');
    page.setAttribute(link!, 'hidden', false);
    page.setAttribute(link!, 'href', '?a&b="c"');
    page.setAttribute(link!, 'download', true);
  });
  expect(edited).toBe(pageWith(' href="?a&amp;b=&quot;c&quot;" download'));
});

test('an edit inside a replaced element has no effect, and one beside it does', () => {
  const edited = editHtml('<div><div><b>a</b></div><b>b</b></div><b>c</b>', (page) => {
    const [outer] = page.select('div');
    for (const bold of page.select('b')) page.rename(bold, 'i');
    page.setAttribute(outer!, 'id', 'x');
    page.replace(outer!, '-');
    page.insertBefore(outer!, '(');
    page.insertAfter(outer!, ')');
  });
  expect(edited).toBe('(-)<i>c</i>');
});

test('unwrapping keeps the content, with its edits', () => {
  const edited = editHtml('<p title=">"><b>a</b><i>b</i></p>', (page) => {
    page.unwrap(page.select('p')[0]!);
    page.remove('b');
  });
  expect(edited).toBe('<i>b</i>');
});

test('a tag separates words, but a break opportunity doesn’t', () => {
  const words = readWords(parseHtml('<p>kube<wbr>let</p><p>runs</p>'));
  expect(words.match(/\S+/g)).toEqual(['kubelet', 'runs']);
});
