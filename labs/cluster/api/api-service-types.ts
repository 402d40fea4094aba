/**
 * The schema of APIService, in the format of `type-table.ts`. It's written by hand because its Go
 * types aren't in k8s.io/api.
 *
 * Source: kube-aggregator pkg/apis/apiregistration/v1/types.go
 */
export const apiServiceTypes = `
APIService
  kind string, apiVersion string, metadata ObjectMeta, spec APIServiceSpec, status APIServiceStatus
APIServiceSpec
  service ServiceReference_apiregistration, group string, version string,
  insecureSkipTLSVerify bool, caBundle []byte, groupPriorityMinimum int32, versionPriority int32
ServiceReference_apiregistration
  namespace string, name string, port int32
APIServiceStatus
  conditions []APIServiceCondition by type
APIServiceCondition
  type string, status string, lastTransitionTime Time, reason string, message string
`;

/** For `kubectl explain`, in the format of `description-table.ts`. */
export const apiServiceDescriptions = `
APIService
   | APIService registers the server of one API group and version. Its name is "version.group".
  metadata | Standard object metadata.
  spec | Which group and version this is, and how to reach the server.
  status | Whether the server is available.
`;
