import { expect, test } from 'vitest';
import { markVerbatim } from '../../../src/site/mark-verbatim.ts';
import { editHtml } from '../../../src/ui/edit-html.ts';

const mark = (html: string): string => editHtml(`<main>${html}</main>`, markVerbatim).slice(6, -7);
const kept = (name: string): string => `<span translate="no">${name}</span>`;

test('marks the names of hosts and programs in a sentence', () => {
  expect(mark('<p title="a > etcd">The <b>kubelet</b><br> on cp-1 asks etcd.</p>')).toBe(
    `<p title="a > etcd">The <b>${kept('kubelet')}</b><br> on ${kept('cp-1')} asks ${kept('etcd')}.</p>`,
  );
});

test('keeps the text of a styled element in one piece', () => {
  expect(mark('<li><a class="card">Restore etcd</a></li>')).toBe(
    `<li><a class="card"><span>Restore ${kept('etcd')}</span></a></li>`,
  );
});

test('marks output, and drawings that have labels', () => {
  expect(mark('<pre class="a">etcd</pre><svg><text>etcd</text></svg>')).toBe(
    '<pre class="a" translate="no">etcd</pre><svg translate="no"><text>etcd</text></svg>',
  );
});

test.each([
  '<p>The load balancer, and kubeadm-config.</p>',
  '<p><code>etcd</code><svg><path/></svg></p>',
  '<p translate="no"><b>etcd</b></p>',
  '<pre translate="no">etcd</pre>',
  '<li><script>"<p>etcd"</script><textarea>etcd</textarea><!-- etcd --></li>',
  '<p>Closed.</p><button>Stop etcd</button>',
])('leaves %s as it is', (html) => {
  expect(mark(html)).toBe(html);
});
