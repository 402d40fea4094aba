import { describe, expect, it } from 'vitest';
import { candidatesFor, parseResolverConfig } from '../../../labs/cluster/net/dns/resolver-file.ts';
import { parseCorefile } from '../../../labs/cluster/dns/corefile.ts';

describe('a Corefile', () => {
  it('is parsed into server blocks, with plugins sorted into execution order', () => {
    const text = [
      ...['# names\r', '.:53 example.org:1053 {\r', '  forward . 10.0.0.1', '  log'],
      ...['  cache 30 {', '    disable success a.b', '  }', '}', ''],
    ].join('\n');
    expect(parseCorefile(text, 'Corefile')).toMatchObject([
      {
        zones: ['.'],
        port: 53,
        directives: [
          { name: 'log', args: [], options: [] },
          { name: 'cache', args: ['30'], options: [{ name: 'disable', args: ['success', 'a.b'] }] },
          { name: 'forward', args: ['.', '10.0.0.1'], options: [] },
        ],
      },
      expect.objectContaining({ zones: ['example.org.'], port: 1053 }),
    ]);
  });

  it('is rejected with the line number of the error', () => {
    expect(parseCorefile('.:53 {\n  lgo\n}\n', '/etc/coredns/Corefile')).toBe(
      "/etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'lgo'",
    );
    expect(parseCorefile('.:53 {\n  log\n', 'C')).toBe(
      "C:2 - Syntax error: Unexpected token 'log', expecting '}'",
    );
  });
});

describe('a DNS name', () => {
  const config = parseResolverConfig(
    [
      'nameserver 10.96.0.10',
      'search default.svc.cluster.local svc.cluster.local cluster.local',
      'options ndots:5',
    ].join('\n'),
  );

  it('with fewer than ndots dots is tried with each search domain first', () => {
    expect(candidatesFor('example.com', config)).toEqual([
      'example.com.default.svc.cluster.local.',
      'example.com.svc.cluster.local.',
      'example.com.cluster.local.',
      'example.com.',
    ]);
  });

  it.each([
    ['a.b.c.d.e', 'a.b.c.d.e.default.svc.cluster.local.'],
    ['a.b.c.d.e.f', 'a.b.c.d.e.f.'],
  ])('with ndots:5, %s is first tried as %s', (name, first) => {
    expect(candidatesFor(name, config)[0]).toBe(first);
  });

  it('with a trailing dot skips the search domains', () => {
    expect(candidatesFor('example.com.', config)).toEqual(['example.com.']);
  });

  it('with at least ndots dots is tried as an absolute name first', () => {
    const plain = parseResolverConfig('nameserver 10.0.0.1\nsearch lab\n');
    expect(candidatesFor('web.default', plain)).toEqual(['web.default.', 'web.default.lab.']);
  });
});
