import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { followText } from './chapter-reader.ts';
import { readChapter } from './chapter-text.ts';

test('a tag that cannot be parsed is reported', () => {
  const text = '<Run command="ls" />\n<Run {...props} />\n';
  expect(() => readChapter('a.mdx', text)).toThrow('a.mdx: 2 tags Run or Fault, of which 1');
});

test('a command that behaves differently from the text is reported', async () => {
  const session = await openSession({ lesson: findLesson('quorum')! });
  const { actions } = readChapter(
    'a.mdx',
    `<Run command="echo sun" prints="moon" />
<Run command="false" />
<Run command="true" fails="moon" />
<Run command="sleep 5" seconds={2} />
<Run command="echo star" prints="star" />`,
  );
  expect(followText(session, actions, 0).map((line) => line.split(':')[0])).toEqual([
    "`echo sun` does not print 'moon'",
    '`false` fails, and the text does not say so',
    "`true` does not print 'moon'",
    '`sleep 5` takes 5.0 s, and the text says 2',
  ]);
});
