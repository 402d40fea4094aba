/** Recorded cases of kubectl that need a part which the labs lack, by that part. */
const waiting: Readonly<Record<string, readonly string[]>> = {
  'the other kinds of Kubernetes': [
    '017-raw-apis',
    '018-raw-api-v1',
    '019-raw-root',
    '022-api-resources',
    '023-api-resources-ns',
    '025-api-versions',
    '026-apiservices',
    '027-agg-discovery',
    '302-pvc',
    '305-crd-delete',
  ],
  'the OpenAPI and the metrics of API servers': ['014-raw-metrics-head', '020-raw-openapi-v3'],
  'higher log levels of kubectl': ['281-trace-get-pods'],
  'rights and service accounts': ['044-get-cm-A', '233-http-partial'],
};

/** The part of the cluster that a case waits for. */
export function partOf(id: string): string | undefined {
  return Object.keys(waiting).find((part) => waiting[part]!.includes(id));
}
