import { describe, expect, it } from 'vitest';
import { runTemplate } from '../../../labs/cluster/encoding/jsonpath/jsonpath.ts';

const data = {
  items: [
    { meta: { name: 'a', labels: { 'x.io/zone': 'east' } }, want: 2, have: 2 },
    { meta: { name: 'b' }, want: 3, have: 1 },
    { meta: { name: 'c' }, want: 1, have: 1, paused: true },
  ],
  none: [],
};

describe('JSONPath', () => {
  it.each([
    ['[] is the first item', '{.items[].meta.name}', 'a'],
    ['a negative index counts from the end', '{.items[-1].meta.name}', 'c'],
    ['.. searches below a list', '{.items..name}', 'a b c'],
    ['a path continues after ..', '{.items..meta.name}', 'a b c'],
    ['a slice excludes its end', '{.items[1:3].want}', '3 1'],
    ['a slice has a step', '{.items[::2].want}', '2 1'],
    ['a slice may start from the end', '{.items[-2:].want}', '3 1'],
    ['an empty list gives nothing', '{.none[*]}{.none[:]}', ''],
    ['a union lists one member at a time', "{.items[*]['meta.name', 'want']}", 'a b c 2 3 1'],
    ['a union may hold indexes', '{.items[2,0].want}', '1 2'],
    ['an escaped dot is part of the name', '{.items[0].meta.labels.x\\.io/zone}', 'east'],
    ['quotes do not protect a dot', "{.items[0].meta.labels['x.io/zone']}", ''],
    ['a filter may omit @', '{.items[?(.meta.name == "b")].want}', '3'],
    ['a filter compares two paths', '{.items[?(@.want!=@.have)].meta.name}', 'b'],
    ['< excludes the bound', '{.items[?(@.want<2)].meta.name}', 'c'],
    ['<= includes the bound', '{.items[?(@.want<=2)].meta.name}', 'a c'],
    ['> excludes the bound', '{.items[?(@.want>2)].meta.name}', 'b'],
    ['>= includes the bound', '{.items[?(@.want>=2)].meta.name}', 'a b'],
    ['a filter tests for a field', '{.items[?(@.paused)].meta.name}', 'c'],
    ['a filter compares booleans', '{.items[?(@.paused==true)].meta.name}', 'c'],
    ['a range repeats its body', '{range .items[*]}{.want}{"\\t"}{end}.', '2\t3\t1\t.'],
    ['a range needs no end', '{range .items[*]}{.want},', '2,3,1,'],
  ])('follows the rule: %s', (_, template, expected) => {
    expect(runTemplate(template, data)).toBe(expected);
  });

  it.each([
    ['{.none[]}', 'array index out of bounds: index 0, length 0'],
    ['{.items[3]}', 'array index out of bounds: index 3, length 3'],
    ['{.items[0:4]}', 'array index out of bounds: index 3, length 3'],
    ['{.items[2:1]}', 'starting index 2 is greater than ending index 1'],
    ['{.items[::0]}', 'step must be > 0'],
    ['{.items["a"]}', 'invalid array index "a"'],
    ['{....name}', 'invalid multiple recursive descent'],
    ['{items[0]}', 'unrecognized identifier items'],
    ['{.items[?(@.want=2)]}', 'unrecognized filter operator ='],
  ])('rejects the template %s', (template, message) => {
    expect(runTemplate(template, data)).toEqual({ error: expect.stringContaining(message) });
  });
});
