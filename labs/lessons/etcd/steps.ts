import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const READ_SAFE = 'ssh cp-1 etcdctl get /registry/secrets/default/safe';
const CREATE_AFTER = 'kubectl create configmap after';
const SET_QUOTA =
  String.raw`ssh cp-1 "sed -i 's/- etcd$/&\n    - --quota-backend-bytes=16000000/' ` +
  `${MANIFESTS}/etcd.yaml"`;
const CREATE_DIARY =
  String.raw`head -c 500000 /dev/zero | tr '\0' x > page.txt; ` +
  'kubectl create configmap diary --from-file=page.txt';
const UPDATE_DIARY =
  'for day in $(seq 50); do kubectl annotate configmap diary day=$day --overwrite || break; done';
const COMPACT =
  "revision=$(ssh cp-1 etcdctl endpoint status -w json | jq '.[0].Status.header.revision'); " +
  'ssh cp-1 etcdctl compact $revision';
const NEW_KEY = 'head -c 32 /dev/urandom | base64';
const WRITE_CONFIG =
  String.raw`printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' ` +
  "'kind: EncryptionConfiguration' 'resources:' '- resources: [secrets]' '  providers:' " +
  `"  - aescbc: {keys: [{name: key1, secret: $(${NEW_KEY})}]}" '  - identity: {}' > enc.yaml`;
const SET_PROVIDER =
  String.raw`ssh cp-1 "sed -i 's#- kube-apiserver\$#&\n    - --encryption-provider-config=` +
  `/etc/kubernetes/pki/enc.yaml#' ${MANIFESTS}/kube-apiserver.yaml"`;
const CREATE_MAILER = 'kubectl create configmap mailer --from-literal=host=smtp.example.com';

export const words: LessonText = {
  id: 'etcd',
  title: 'Inspect etcd and fill its quota',
  summary:
    'Read objects straight from etcd and delete a key. Fill the database and recover from ' +
    'the alarm, then encrypt Secrets at rest.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'find',
      title: 'Find an object in etcd',
      view: 'etcd',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown(
            'Create a ConfigMap, and watch etcd store it',
            'kubectl create configmap shop --from-literal=password=hunter2',
          ),
          hint: 'A ConfigMap holds settings.',
        },
        {
          ...shown(
            'Find its key',
            'ssh cp-1 etcdctl get /registry/configmaps --prefix --keys-only',
          ),
          hint: '`--prefix` matches every key that starts this way.',
          prints: '/registry/configmaps/default/shop',
        },
        {
          text: 'Read the value of that key.',
          hint: 'Give `etcdctl get` the whole key, and no flags.',
          command: 'ssh cp-1 etcdctl get /registry/configmaps/default/shop',
          prints: 'hunter2',
        },
      ],
      done: 'the password is readable by anyone with access to etcd.',
    }),
    checklistStep({
      id: 'secret',
      title: 'Find a Secret in etcd',
      view: 'etcd',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown(
            'Create one',
            'kubectl create secret generic safe --from-literal=password=hunter2',
          ),
          hint: '`generic` is the type for arbitrary values.',
        },
        {
          text: 'Read it from etcd.',
          hint: 'Its key has `secrets` in place of `configmaps`.',
          command: READ_SAFE,
          prints: 'aHVudGVyMg==',
        },
        {
          text: 'Get the password back from what you read.',
          isSpoiler: true,
          hint: 'The `==` at the end is typical of base64. Pipe the value into `base64 -d`.',
          command: 'echo aHVudGVyMg== | base64 -d',
          prints: 'hunter2',
        },
      ],
      done: 'the Secret is stored unencrypted. Base64 is only an encoding.',
    }),
    checklistStep({
      id: 'delete-key',
      title: 'Delete a key in etcd',
      view: 'etcd',
      highlight: ['etcd'],
      tasks: [
        {
          text: 'Delete the key of the ConfigMap `shop`, with `etcdctl del` on `cp-1`.',
          hint: 'It takes the same key as `etcdctl get`.',
          command: 'ssh cp-1 etcdctl del /registry/configmaps/default/shop',
        },
        {
          text: 'Ask `kubectl` for the ConfigMap.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get configmap shop',
          fails: 'not found',
        },
      ],
      done: 'deleting the key deleted the Kubernetes object.',
    }),
    checklistStep({
      id: 'fill',
      title: 'Fill the database',
      highlight: ['etcd'],
      tasks: [
        {
          text: 'Add `--quota-backend-bytes=16000000` to the flags in etcd’s static pod manifest.',
          hint: `Run \`ssh cp-1\`, edit \`${MANIFESTS}/etcd.yaml\` with \`nano\`, then \`exit\`.`,
          ...typed(SET_QUOTA, 45),
          waitSeconds: 30,
        },
        {
          ...shown('Create a 500 kB ConfigMap', CREATE_DIARY),
          hint: 'The first half writes a file of that size.',
        },
        {
          ...shown('Keep updating it', UPDATE_DIARY),
          hint: 'An annotation is a free-form note in an object’s metadata.',
          fails: 'database space exceeded',
        },
      ],
      done: 'etcd has reached its quota and rejects new writes.',
    }),
    checklistStep({
      id: 'delete-object',
      title: 'Delete the large object',
      highlight: ['etcd'],
      tasks: [
        {
          text: 'Check the free disk space on `cp-1`.',
          hint: 'Run `df -h` there. etcd’s data is in `/var/lib/etcd`.',
          command: 'ssh cp-1 df -h /var/lib/etcd',
          prints: 'Avail',
        },
        {
          text: 'Delete the large ConfigMap.',
          hint: 'It’s called `diary`.',
          command: 'kubectl delete configmap diary',
        },
        {
          text: 'Try to create a small one.',
          hint: 'It only needs a name.',
          command: CREATE_AFTER,
          fails: 'database space exceeded',
        },
      ],
      done: 'deleting the object didn’t free any space.',
    }),
    checklistStep({
      id: 'make-room',
      title: 'Recover from NOSPACE',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown('Compact up to the current revision', COMPACT),
          hint: 'The first half looks up the revision.',
        },
        {
          text: 'Shrink the file, with `etcdctl defrag` on `cp-1`.',
          hint: 'Like every `etcdctl` command, it runs on `cp-1`.',
          command: 'ssh cp-1 etcdctl defrag',
        },
        {
          text: 'Try a write again.',
          hint: 'Create a ConfigMap.',
          command: CREATE_AFTER,
          fails: 'database space exceeded',
        },
        {
          text: 'Clear the alarm, and get a write through. `etcdctl alarm --help` says how.',
          isSpoiler: true,
          hint: 'Disarm the alarm, then create a ConfigMap.',
          command: `ssh cp-1 etcdctl alarm disarm; ${CREATE_AFTER}`,
          prints: 'created',
        },
      ],
      done: 'etcd accepts writes again.',
    }),
    checklistStep({
      id: 'encryption-key',
      edition: 3,
      title: 'Create an encryption key',
      highlight: ['kube-apiserver'],
      tasks: [
        { ...shown('Generate a key', NEW_KEY), hint: 'It’s 32 random bytes, in base64.' },
        {
          text: 'Under Files, save this as a new file, `enc.yaml`, with your key in it.',
          hint: 'Copy the YAML above, and put the key in place of `YOUR_KEY`.',
          command: WRITE_CONFIG,
        },
        {
          text: 'With `scp`, copy it to `cp-1:/etc/kubernetes/pki/`, which the API server mounts.',
          hint: '`scp` takes a source and a destination, like `cp`.',
          command: 'scp enc.yaml cp-1:/etc/kubernetes/pki/',
        },
      ],
      done: 'the key is where the API server can read it.',
    }),
    checklistStep({
      id: 'encrypt',
      edition: 2,
      title: 'Encrypt Secrets at rest',
      highlight: ['kube-apiserver', 'etcd'],
      tasks: [
        {
          text: 'Add `--encryption-provider-config=/etc/kubernetes/pki/enc.yaml` to its flags.',
          hint:
            `Run \`ssh cp-1\`, edit \`${MANIFESTS}/kube-apiserver.yaml\` with \`nano\`, ` +
            `then \`exit\`.`,
          ...typed(SET_PROVIDER, 60),
          waitSeconds: 30,
        },
        {
          text: 'Now that it has restarted, read `safe` from etcd.',
          hint: 'Use the same key as before.',
          command: READ_SAFE,
          prints: 'aHVudGVyMg==',
        },
        {
          ...shown(
            'Write every Secret back',
            'kubectl get secrets -A -o json | kubectl replace -f -',
          ),
          isSpoiler: true,
          hint: '`-f -` reads the objects from the pipe.',
        },
        {
          text: 'Read it once more.',
          isSpoiler: true,
          hint: 'Repeat the `etcdctl get`.',
          command: READ_SAFE,
          prints: 'k8s:enc:aescbc:v1:key1:',
        },
      ],
      done: 'etcd holds only ciphertext for the Secret, and `kubectl` can still read it.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Erase a leaked password',
      isUnguided: true,
      view: 'etcd',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown('Repeat their mistake', `${CREATE_MAILER} --from-literal=password=tr0ub4dor`),
          hint: 'This creates the ConfigMap.',
        },
        {
          text: 'Erase the password. `mailer` must still exist, with the same `host`.',
          hint: 'What does etcd do with the previous value when you update or delete a key?',
          moreHints: [
            'Recreate `mailer` without the password. Then discard the history, as you did ' +
              'for `NOSPACE`.',
          ],
          solution: ['kubectl delete configmap mailer', CREATE_MAILER, COMPACT],
        },
      ],
      done: 'the old revisions are gone. Change the password anyway: a backup may have it.',
    }),
  ],
};
