/**
 * Widely used custom resources that only configure a controller, by API group. Any other kind may
 * run pods, so a report lists it as not judged.
 */
export const podlessKinds: ReadonlyMap<string, readonly string[]> = new Map([
  ['argoproj.io', ['AppProject']],
  ['bitnami.com', ['SealedSecret']],
  ['cert-manager.io', ['Certificate', 'ClusterIssuer', 'Issuer']],
  ['cilium.io', ['CiliumClusterwideNetworkPolicy', 'CiliumNetworkPolicy']],
  ['external-secrets.io', ['ClusterSecretStore', 'ExternalSecret', 'SecretStore']],
  // A Gateway is missing on purpose: its controller often creates a Deployment for it.
  ['gateway.networking.k8s.io', ['GatewayClass', 'GRPCRoute', 'HTTPRoute', 'ReferenceGrant']],
  [
    'monitoring.coreos.com',
    ['AlertmanagerConfig', 'PodMonitor', 'Probe', 'PrometheusRule', 'ServiceMonitor'],
  ],
  ['networking.istio.io', ['DestinationRule', 'ServiceEntry', 'VirtualService']],
  ['security.istio.io', ['AuthorizationPolicy', 'PeerAuthentication', 'RequestAuthentication']],
  ['traefik.io', ['IngressRoute', 'Middleware']],
]);
