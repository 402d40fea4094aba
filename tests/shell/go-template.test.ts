import { expect, it } from 'vitest';
import { fillTemplate } from '../../labs/shell/kubectl/printers/go-template/index.ts';

const list = {
  count: 1_500_000,
  items: [
    { name: 'a', labels: { 'k8s-app': 'dns', app: 'x' }, ready: true },
    { name: 'b', labels: {}, ready: false },
  ],
};

it.each([
  ['{{range .items}}{{.name}}{{"\\n"}}{{end}}', 'a\nb\n'],
  ['{{range $i, $one := .items}}{{$i}}={{$one.name}} {{end}}', '0=a 1=b '],
  [
    '{{.count}} {{.nosuch}} {{(index .items 0).labels}}',
    '1.5e+06 <no value> map[app:x k8s-app:dns]',
  ],
  ['{{with (index .items 0).labels}}{{index . "k8s-app"}}{{end}}', 'dns'],
  ['{{range .items}}{{if .ready}}+{{else if eq .name "b"}}-{{end}}{{end}}', '+-'],
  ['{{len .items}} {{printf "%-3s|%q" "a" "b"}} {{"x" | printf "%s%s" "y"}}', '2 a  |"b" yx'],
  ['a {{- /* nothing */ -}} b {{- "c" }}', 'abc'],
  ['{{range .none}}x{{else}}none{{end}}', 'none'],
  ['{{"aGk=" | base64decode}} {{not .none}} {{and 1 .none}}', 'hi true <no value>'],
])('renders the template %s', (template, text) => {
  expect(fillTemplate(template, list)).toBe(text);
});

it('reports errors in a template', () => {
  expect(fillTemplate('{{range .items}}', list)).toEqual({
    error: 'error parsing template {{range .items}}, template: output:1: unexpected EOF',
  });
  expect(fillTemplate('{{nosuch 1}}', list)).toMatchObject({
    error: expect.stringContaining('function "nosuch" not defined') as string,
  });
});
