/**
 * The default ClusterRoles and their bindings.
 *
 * An unindented line starts a role. It has the role's name, then any of these markers:
 * - `user:`, `group:`, `account:` (in kube-system): a subject. `nobody` makes an empty binding.
 * - `as:`: the binding's name, if it differs from the role's.
 * - `from:`, `to:`: the aggregation label that the role selects or carries.
 *
 * A controller's role is bound to the service account of the same name.
 *
 * An indented line is a rule: verbs, API groups, resources and optional resource names.
 * - `-` is the core group, and `/` in place of the groups marks non-resource URLs.
 * - `read` means get, list and watch, and `write` means all mutating verbs.
 * - `events` alone is the standard rule for recording events.
 *
 * Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go, controller_policy.go, with the
 * default feature gates of release 1.36
 */
export const clusterRoleTable = `
cluster-admin group:system:masters
  * * *
  * / *
system:discovery group:system:authenticated
  get / /livez,/readyz,/healthz,/version,/version/,/openapi,/openapi/*,/api,/api/*,/apis,/apis/*
system:monitoring group:system:monitoring
  get / /metrics,/metrics/slis,/livez,/readyz,/healthz,/livez/*,/readyz/*,/healthz/*
  get - nodes/metrics
system:basic-user group:system:authenticated
  create authorization.k8s.io selfsubjectaccessreviews,selfsubjectrulesreviews
  create authentication.k8s.io selfsubjectreviews
system:public-info-viewer group:system:authenticated group:system:unauthenticated
  get / /livez,/readyz,/healthz,/version,/version/
admin from:admin
edit from:edit to:admin
view from:view to:edit
system:aggregate-to-admin to:admin
  create authorization.k8s.io localsubjectaccessreviews
  read,write rbac.authorization.k8s.io roles,rolebindings
system:aggregate-to-edit to:edit
  read - pods/attach,pods/proxy,pods/exec,pods/portforward,secrets,services/proxy
  impersonate - serviceaccounts
  write - pods,pods/attach,pods/proxy,pods/exec,pods/portforward
  create - pods/eviction
  write - replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/proxy,persistentvolumeclaims,configmaps,secrets
  create - serviceaccounts/token
  write -,events.k8s.io events
  write apps statefulsets,statefulsets/scale,daemonsets,deployments,deployments/scale,deployments/rollback,replicasets,replicasets/scale
  write autoscaling horizontalpodautoscalers
  write batch jobs,cronjobs
  write extensions daemonsets,deployments,deployments/scale,deployments/rollback,ingresses,replicasets,replicasets/scale,replicationcontrollers/scale,networkpolicies
  write policy poddisruptionbudgets
  write networking.k8s.io networkpolicies,ingresses
  read,write coordination.k8s.io leases
  write resource.k8s.io resourceclaims,resourceclaimtemplates
system:aggregate-to-view to:view
  read - pods,replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/status,endpoints,persistentvolumeclaims,persistentvolumeclaims/status,configmaps
  read - limitranges,resourcequotas,bindings,pods/status,resourcequotas/status,namespaces/status,replicationcontrollers/status,pods/log
  read - namespaces
  read -,events.k8s.io events
  read discovery.k8s.io endpointslices
  read apps controllerrevisions,statefulsets,statefulsets/status,statefulsets/scale,daemonsets,daemonsets/status,deployments,deployments/status,deployments/scale,replicasets,replicasets/status,replicasets/scale
  read autoscaling horizontalpodautoscalers,horizontalpodautoscalers/status
  read batch jobs,cronjobs,cronjobs/status,jobs/status
  read extensions daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,ingresses,ingresses/status,replicasets,replicasets/scale,replicasets/status,replicationcontrollers/scale,networkpolicies
  read policy poddisruptionbudgets,poddisruptionbudgets/status
  read networking.k8s.io networkpolicies,ingresses,ingresses/status
  read resource.k8s.io resourceclaims,resourceclaims/status,resourceclaimtemplates
system:heapster
  read - events,pods,nodes,namespaces
  read extensions deployments
system:node nobody
  create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews,localsubjectaccessreviews
  read - services
  create,read - nodes
  patch,update - nodes/status
  patch,update - nodes
  events
  read - pods
  create,delete - pods
  patch,update - pods/status
  create - pods/eviction
  read - secrets,configmaps
  get - persistentvolumeclaims,persistentvolumes
  get - endpoints
  create,read certificates.k8s.io certificatesigningrequests
  get,create,update,patch,delete coordination.k8s.io leases
  get storage.k8s.io volumeattachments
  create - serviceaccounts/token
  get,update,patch - persistentvolumeclaims/status
  read storage.k8s.io csidrivers
  get,create,update,patch,delete storage.k8s.io csinodes
  read node.k8s.io runtimeclasses
  get resource.k8s.io resourceclaims
  deletecollection resource.k8s.io resourceslices
  get - serviceaccounts
system:node-problem-detector
  get - nodes
  patch - nodes/status
  events
system:node-bootstrapper
  create,read certificates.k8s.io certificatesigningrequests
system:auth-delegator
  create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews
system:kube-aggregator
  read - services,endpoints
system:kube-controller-manager user:system:kube-controller-manager
  events
  create coordination.k8s.io leases
  get,update coordination.k8s.io leases kube-controller-manager
  create - secrets,serviceaccounts
  delete - secrets
  get - namespaces,secrets,serviceaccounts,configmaps
  update - secrets,serviceaccounts
  create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews
  list,watch * *
  create - serviceaccounts/token
system:kube-dns account:kube-dns
  list,watch - endpoints,services
system:persistent-volume-provisioner
  read,create,delete - persistentvolumes
  read,update - persistentvolumeclaims
  read storage.k8s.io storageclasses
  watch - events
  events
system:certificates.k8s.io:certificatesigningrequests:nodeclient
  create certificates.k8s.io certificatesigningrequests/nodeclient
system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
  create certificates.k8s.io certificatesigningrequests/selfnodeclient
system:volume-scheduler user:system:kube-scheduler
  read,patch,update - persistentvolumes
  read storage.k8s.io storageclasses
  read,patch,update - persistentvolumeclaims
system:certificates.k8s.io:legacy-unknown-approver
  approve certificates.k8s.io signers kubernetes.io/legacy-unknown
system:certificates.k8s.io:kubelet-serving-approver
  approve certificates.k8s.io signers kubernetes.io/kubelet-serving
system:certificates.k8s.io:kube-apiserver-client-approver
  approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client
system:certificates.k8s.io:kube-apiserver-client-kubelet-approver
  approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet
system:service-account-issuer-discovery group:system:serviceaccounts
  get / /.well-known/openid-configuration,/.well-known/openid-configuration/,/openid/v1/jwks,/openid/v1/jwks/
system:kubelet-api-admin
  read - nodes
  proxy - nodes
  * - nodes/proxy,nodes/metrics,nodes/stats,nodes/log
  * - nodes/pods,nodes/healthz,nodes/configz
system:node-proxier user:system:kube-proxy
  list,watch - services,endpoints
  read - nodes
  events
  list,watch networking.k8s.io servicecidrs
  list,watch discovery.k8s.io endpointslices
system:kube-scheduler user:system:kube-scheduler
  events
  create coordination.k8s.io leases
  read,update coordination.k8s.io leases kube-scheduler
  read,write coordination.k8s.io leasecandidates
  read - nodes
  read,delete - pods
  create - pods/binding,bindings
  patch,update - pods/status
  read - services,replicationcontrollers
  read apps,extensions replicasets
  read apps statefulsets
  read policy poddisruptionbudgets
  read - persistentvolumeclaims,persistentvolumes
  create authentication.k8s.io tokenreviews
  create authorization.k8s.io subjectaccessreviews
  read storage.k8s.io csinodes
  read storage.k8s.io volumeattachments
  read - namespaces
  read storage.k8s.io csidrivers
  read storage.k8s.io csistoragecapacities
  read resource.k8s.io deviceclasses
  read,patch,update resource.k8s.io resourceclaims
  read,patch,update resource.k8s.io resourceclaims/status
  update - pods/finalizers
  read resource.k8s.io resourceslices
  create,delete resource.k8s.io resourceclaims
  patch,update resource.k8s.io resourceclaims/binding
system:controller:attachdetach-controller
  list,watch - persistentvolumes,persistentvolumeclaims
  read - nodes
  patch,update - nodes/status
  list,watch - pods
  events
  read,create,delete storage.k8s.io volumeattachments
  read storage.k8s.io csidrivers
  read storage.k8s.io csinodes
system:controller:clusterrole-aggregation-controller
  escalate,read,patch,update rbac.authorization.k8s.io clusterroles
system:controller:cronjob-controller
  read,update batch cronjobs
  read,create,update,delete,patch batch jobs
  update batch cronjobs/status
  update batch cronjobs/finalizers
  list,watch,delete - pods
  events
system:controller:daemon-set-controller
  read apps,extensions daemonsets
  update apps,extensions daemonsets/status
  update apps,extensions daemonsets/finalizers
  list,watch - nodes
  list,watch,create,delete,patch - pods
  create - pods/binding
  read,create,delete,update,patch apps controllerrevisions
  events
system:controller:deployment-controller
  read,update apps,extensions deployments
  update apps,extensions deployments/status
  update apps,extensions deployments/finalizers
  read,create,update,patch,delete apps,extensions replicasets
  read,update - pods
  events
system:controller:disruption-controller
  read apps,extensions deployments
  read apps,extensions replicasets
  read - replicationcontrollers
  read policy poddisruptionbudgets
  read apps statefulsets
  update policy poddisruptionbudgets/status
  patch,update - pods/status
  get * */scale
  events
system:controller:endpoint-controller
  read - services,pods
  read,create,update,delete - endpoints
  create - endpoints/restricted
  events
system:controller:endpointslice-controller
  read - services,pods,nodes
  update - services/finalizers
  read,create,update,delete discovery.k8s.io endpointslices
  events
system:controller:endpointslicemirroring-controller
  read - services,endpoints
  update - services/finalizers
  update - endpoints/finalizers
  read,create,update,delete discovery.k8s.io endpointslices
  events
system:controller:expand-controller
  read,patch,update - persistentvolumes
  patch,update - persistentvolumeclaims/status
  read - persistentvolumeclaims
  events
system:controller:ephemeral-volume-controller
  read - pods
  update - pods/finalizers
  read,create - persistentvolumeclaims
  events
system:controller:resource-claim-controller
  read - pods
  update - pods/finalizers
  read,create,delete resource.k8s.io resourceclaims
  patch,update resource.k8s.io resourceclaims,resourceclaims/status
  patch,update - pods/status
  events
  patch,update resource.k8s.io resourceclaims/binding
system:controller:device-taint-eviction-controller
  read,delete - pods
  patch,update - pods/status
  read resource.k8s.io resourceclaims
  read resource.k8s.io resourceslices
  read resource.k8s.io deviceclasses
  events
system:controller:generic-garbage-collector
  read,patch,update,delete * *
  events
system:controller:horizontal-pod-autoscaler
  read autoscaling horizontalpodautoscalers
  update autoscaling horizontalpodautoscalers/status
  get,update * */scale
  list,watch - pods
  list,watch metrics.k8s.io pods
  read custom.metrics.k8s.io *
  read external.metrics.k8s.io *
  events
system:controller:job-controller
  read,patch,update batch jobs
  update batch jobs/status
  update batch jobs/finalizers
  list,watch,create,delete,patch - pods
  events
system:controller:namespace-controller
  read,delete - namespaces
  update - namespaces/finalize,namespaces/status
  read,delete,deletecollection * *
system:controller:node-controller
  read,update,delete,patch - nodes
  patch,update - nodes/status
  patch,update - pods/status
  read,delete - pods
  read coordination.k8s.io leases
  events
system:controller:persistent-volume-binder
  read,update,create,delete - persistentvolumes
  update - persistentvolumes/status
  read,update - persistentvolumeclaims
  update - persistentvolumeclaims/status
  read,create,delete - pods
  read storage.k8s.io storageclasses
  list,watch - nodes
  events
  watch - events
system:controller:pod-garbage-collector
  list,watch,delete - pods
  read - nodes
  patch - pods/status
system:controller:replicaset-controller
  read,update apps,extensions replicasets
  update apps,extensions replicasets/status
  update apps,extensions replicasets/finalizers
  list,watch,patch,create,delete - pods
  events
system:controller:replication-controller
  read,update - replicationcontrollers
  update - replicationcontrollers/status
  update - replicationcontrollers/finalizers
  list,watch,patch,create,delete - pods
  events
system:controller:resourcequota-controller
  list,watch * *
  update - resourcequotas/status
  events
system:controller:route-controller
  list,watch - nodes
  patch - nodes/status
  events
system:controller:service-account-controller
  create - serviceaccounts
  events
system:controller:service-controller
  read - services
  patch,update - services/status
  list,watch - nodes
  events
system:controller:service-cidrs-controller
  read,patch,update networking.k8s.io servicecidrs
  patch,update networking.k8s.io servicecidrs/finalizers
  patch,update networking.k8s.io servicecidrs/status
  read networking.k8s.io ipaddresses
  events
system:controller:statefulset-controller
  list,watch - pods
  read apps statefulsets
  update apps statefulsets/status
  update apps statefulsets/finalizers
  get,create,delete,update,patch - pods
  read,create,delete,update,patch apps controllerrevisions
  read,create - persistentvolumeclaims
  update,delete - persistentvolumeclaims
  update - pods/finalizers
  events
system:controller:ttl-controller
  update,patch,list,watch - nodes
  events
system:controller:certificate-controller
  read,delete certificates.k8s.io certificatesigningrequests
  update certificates.k8s.io certificatesigningrequests/status,certificatesigningrequests/approval
  approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet
  sign certificates.k8s.io signers kubernetes.io/legacy-unknown,kubernetes.io/kube-apiserver-client,kubernetes.io/kube-apiserver-client-kubelet,kubernetes.io/kubelet-serving
  create authorization.k8s.io subjectaccessreviews
  events
system:controller:pvc-protection-controller
  read,update - persistentvolumeclaims
  update - persistentvolumeclaims/status
  read - pods
  events
system:controller:pv-protection-controller
  read,update - persistentvolumes
  events
system:controller:volumeattributesclass-protection-controller
  read - persistentvolumeclaims
  read - persistentvolumes
  read,update storage.k8s.io volumeattributesclasses
  events
system:controller:ttl-after-finished-controller
  read,delete batch jobs
  events
system:controller:root-ca-cert-publisher
  create,update - configmaps
  events
system:controller:service-ca-cert-publisher
  create,update - configmaps
  events
system:controller:validatingadmissionpolicy-status-controller
  read admissionregistration.k8s.io validatingadmissionpolicies
  get,patch,update admissionregistration.k8s.io validatingadmissionpolicies/status
  events
system:controller:legacy-service-account-token-cleaner
  get - configmaps kube-apiserver-legacy-service-account-token-tracking
  patch,delete - secrets
system:controller:selinux-warning-controller
  events
  read - persistentvolumes
  read - persistentvolumeclaims
  read - pods
  read storage.k8s.io csidrivers
`;

/**
 * The default namespaced Roles, in the same format, named `NAMESPACE/NAME`.
 *
 * Source: bootstrappolicy/namespace_policy.go
 */
export const roleTable = `
kube-system/extension-apiserver-authentication-reader as:system::extension-apiserver-authentication-reader user:system:kube-controller-manager user:system:kube-scheduler
  read - configmaps extension-apiserver-authentication
kube-system/system:controller:bootstrap-signer account:bootstrap-signer
  read - secrets
kube-system/system:controller:cloud-provider account:cloud-provider
  read,create - configmaps
kube-system/system:controller:token-cleaner account:token-cleaner
  read,delete - secrets
  events
kube-system/system::leader-locking-kube-controller-manager user:system:kube-controller-manager account:kube-controller-manager account:leader-election-controller
  read,create,update coordination.k8s.io leases
  read,create,update coordination.k8s.io leasecandidates
kube-system/system::leader-locking-kube-scheduler user:system:kube-scheduler account:kube-scheduler
  read,create,update coordination.k8s.io leases
  read,create,update coordination.k8s.io leasecandidates
kube-public/system:controller:bootstrap-signer account:bootstrap-signer
  read - configmaps
  update - configmaps cluster-info
  events
`;
