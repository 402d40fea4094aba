/* The lines that the tasks print. The steps' starting states type some of them too. */
export const MANIFESTS = '/etc/kubernetes/manifests';
export const READ_SAFE = 'ssh cp-1 etcdctl get /registry/secrets/default/safe';
export const CREATE_AFTER = 'kubectl create configmap after';
export const SET_QUOTA =
  String.raw`ssh cp-1 "sed -i 's/- etcd$/&\n    - --quota-backend-bytes=16000000/' ` +
  `${MANIFESTS}/etcd.yaml"`;
export const CREATE_DIARY =
  String.raw`head -c 500000 /dev/zero | tr '\0' x > page.txt; ` +
  'kubectl create configmap diary --from-file=page.txt';
export const UPDATE_DIARY =
  'for day in $(seq 50); do kubectl annotate configmap diary day=$day --overwrite || break; done';
export const COMPACT =
  "revision=$(ssh cp-1 etcdctl endpoint status -w json | jq '.[0].Status.header.revision'); " +
  'ssh cp-1 etcdctl compact $revision';
export const NEW_KEY = 'head -c 32 /dev/urandom | base64';
export const WRITE_CONFIG =
  String.raw`printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' ` +
  "'kind: EncryptionConfiguration' 'resources:' '- resources: [secrets]' '  providers:' " +
  `"  - aescbc: {keys: [{name: key1, secret: $(${NEW_KEY})}]}" '  - identity: {}' > enc.yaml`;
export const SET_PROVIDER =
  String.raw`ssh cp-1 "sed -i 's#- kube-apiserver\$#&\n    - --encryption-provider-config=` +
  `/etc/kubernetes/pki/enc.yaml#' ${MANIFESTS}/kube-apiserver.yaml"`;
export const CREATE_MAILER = 'kubectl create configmap mailer --from-literal=host=smtp.example.com';
export const CREATE_SHOP = 'kubectl create configmap shop --from-literal=password=hunter2';
export const CREATE_SAFE = 'kubectl create secret generic safe --from-literal=password=hunter2';
export const DEFRAG = 'ssh cp-1 etcdctl defrag';
export const COPY_CONFIG = 'scp enc.yaml cp-1:/etc/kubernetes/pki/';
export const REWRITE = 'kubectl get secrets -A -o json | kubectl replace -f -';
