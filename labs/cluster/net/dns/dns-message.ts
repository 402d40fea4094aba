export type RecordType = 'A' | 'AAAA' | 'CNAME' | 'HINFO' | 'PTR' | 'SOA' | 'SRV';

/** Source: RFC 1035 §4.1.1, with BIND's names */
export type ResponseCode = 'NOERROR' | 'NXDOMAIN' | 'REFUSED' | 'SERVFAIL';

export interface DnsQuestion {
  /** Fully qualified, with the trailing dot: `web.default.svc.cluster.local.` */
  readonly name: string;
  readonly type: RecordType;
}

export interface DnsRecord extends DnsQuestion {
  /** In seconds. */
  readonly ttl: number;
  /** The record data as written in a zone file, such as an IP address. */
  readonly data: string;
}

export interface DnsQuery {
  readonly id: number;
  readonly question: DnsQuestion;
}

export interface DnsResponse extends DnsQuery {
  readonly code: ResponseCode;
  /** The AA flag: the server answered from its own zone. */
  readonly isAuthoritative: boolean;
  readonly answers: readonly DnsRecord[];
  /** The authority section, for responses with no answers. */
  readonly authority?: readonly DnsRecord[];
}

export const DNS_PORT = 53;

/** Message labels in the trace and the diagram. */
export const DNS_QUERY = 'dns query';
export const DNS_RESPONSE = 'dns response';
