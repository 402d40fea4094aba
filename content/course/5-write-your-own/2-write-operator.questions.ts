import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'write-operator-late-start',
    step: '/write-operator/#kill-the-operator',
    topic: 'What a new watch reports about existing objects',
    ask:
      'In this cluster, you start an operator that creates a Website’s Deployment on ' +
      '`ADDED`, and patches it on `MODIFIED`. Its watch sets no `resourceVersion`. Someone ' +
      'edited `hello` an hour ago. What does the operator do about `hello`?',
    figure: {
      lesson: 'write-operator',
      after: 'define',
      view: 'workloads',
      shows: ['Website hello: owns nothing'],
    },
    options: [
      {
        text: 'It sends a create, which succeeds',
        right: true,
        why:
          'A new watch reports every existing Website as `ADDED`, and `hello` has no ' +
          'Deployment yet.',
      },
      {
        text: 'It sends a create, which fails',
        why: 'That would happen if the Deployment already existed, but this cluster has none.',
      },
      {
        text: 'It sends a patch, which fails',
        why: 'A new watch doesn’t replay earlier edits, so there’s no `MODIFIED` event.',
      },
      {
        text: 'It sends nothing until an edit',
        why: 'A new watch starts with the objects that already exist, however old they are.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/using-api/api-concepts/',
  },
  {
    id: 'write-operator-how-far-it-gets',
    step: '/write-operator/#write-the-reconcile-function',
    topic: 'What an operator leaves to the built-in controllers',
    ask:
      'You run your Website operator on your laptop, against this cluster, which has the CRD. ' +
      'Then you create a Website. What’s the last thing in the chain to be created?',
    figure: {
      lesson: 'controllers',
      after: 'unnoticed',
      view: 'workloads',
      shows: ['kube-controller-manager on cp-1: stopped'],
    },
    options: [
      {
        text: 'The Website',
        why:
          'Your operator is a separate process that needs only the API, so it works without ' +
          'the controller manager.',
      },
      {
        text: 'The Deployment',
        right: true,
        why:
          'Your operator creates it. The next step belongs to the Deployment controller, and ' +
          'the controller manager is stopped.',
      },
      {
        text: 'The ReplicaSet',
        why:
          'The API server doesn’t create that. The Deployment controller does, and it runs in ' +
          'the stopped controller manager.',
      },
      {
        text: 'The pods',
        why:
          '`worker-2` could run them, but the controllers that create ReplicaSets and pods are ' +
          'stopped.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/architecture/controller/',
  },
  {
    id: 'write-operator-schema-without-operator',
    step: '/write-operator/#define-a-resource-type',
    topic: 'What enforces a CRD’s schema',
    ask:
      'The Website CRD’s schema allows at most five replicas. While the operator is down, ' +
      'you try to change a Website from two replicas to eight. How many does its spec ask ' +
      'for once the operator is back?',
    options: [
      {
        text: 'Two, because of the operator',
        why: 'The operator has nothing to revert. The invalid change was never stored.',
      },
      {
        text: 'Two, because of the API server',
        right: true,
        why: 'The API server enforces the schema itself, so it rejected your change.',
      },
      {
        text: 'Five, because of the API server',
        why: 'Validation rejects a value that’s out of range. It doesn’t lower it to the maximum.',
      },
      {
        text: 'Five, because of the operator',
        why:
          'The operator never sees the eight, because the schema is checked before anything is ' +
          'stored.',
      },
    ],
    source:
      'https://kubernetes.io/docs/' +
      'tasks/extend-kubernetes/custom-resources/custom-resource-definitions/',
  },
  {
    id: 'write-operator-queued-edits',
    step: '/write-operator/#write-the-reconcile-function',
    topic: 'Why a work queue holds names instead of changes',
    ask:
      'While your operator is busy with other work, you change one Website’s `replicas` ' +
      'from 1 to 3, then to 5, then to 2. When the work queue gets to that Website, what ' +
      'does `reconcile` scale its Deployment to?',
    options: [
      {
        text: 'To 3, then 5, then 2',
        why:
          'That’s what an event handler would do. The queue holds names, not a history of ' +
          'changes.',
      },
      {
        text: 'Straight to 3',
        why:
          'The queue drops duplicates, but the entry that it keeps is just a name, without the ' +
          'spec from that time.',
      },
      {
        text: 'To 3, and then to 2',
        why:
          'Even the first call reads the Website as it is now, not as it was when it was ' +
          'queued.',
      },
      {
        text: 'Straight to 2',
        right: true,
        why:
          'The queue holds only the Website’s name. `reconcile` reads the current spec, and ' +
          'never sees the values in between.',
      },
    ],
    source: 'https://pkg.go.dev/sigs.k8s.io/controller-runtime/pkg/reconcile',
  },
  {
    id: 'write-operator-copied-owner',
    step: '/write-operator/#clean-up-with-an-owner-reference',
    topic: 'How an owner reference identifies its owner',
    ask:
      'A second cluster has the Website CRD, but no operator. You recreate a Website there ' +
      'under the same name, then copy over its Deployment, including `ownerReferences`. What ' +
      'happens to that Deployment?',
    options: [
      {
        text: 'It’s created, and the Website owns it',
        why:
          'A matching name isn’t enough. The reference has the `uid` of the Website in the ' +
          'first cluster.',
      },
      {
        text: 'It’s created, and left with no owner',
        why:
          'The garbage collector deletes an object whose owners are all gone. It doesn’t need ' +
          'an operator for that.',
      },
      {
        text: 'It’s created, and then deleted right away',
        right: true,
        why:
          'The new Website has a different `uid`. The garbage collector finds that the owner ' +
          'doesn’t exist, and deletes the Deployment.',
      },
      {
        text: 'It’s rejected by the API server',
        why: 'The API server doesn’t check that an owner exists when it stores an object.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/',
  },
  {
    id: 'write-operator-missing-status-field',
    step: '/write-operator/#report-status',
    topic: 'Why a custom resource can lose a field',
    ask:
      'You extend your operator to write `url` in the same status patch as `readyReplicas`. ' +
      'The request succeeds and `readyReplicas` changes, but `url` never appears in the ' +
      'Website. What do you need to add?',
    options: [
      {
        text: 'A status subresource to the CRD',
        why: 'The same patch updates `readyReplicas`, so writing the status already works.',
      },
      {
        text: 'A permission to the operator’s role',
        why: 'RBAC allows or denies a whole request, not individual fields.',
      },
      {
        text: 'A property to the CRD’s schema',
        right: true,
        why: 'The API server prunes fields that aren’t in the schema, and stores the rest.',
      },
      {
        text: 'A second watch to the operator',
        why:
          'A missing watch would only delay a status update. Here, the operator has already ' +
          'sent the field.',
      },
    ],
    source:
      'https://kubernetes.io/docs/' +
      'tasks/extend-kubernetes/custom-resources/custom-resource-definitions/',
  },
  {
    id: 'write-operator-manual-scale',
    step: '/write-operator/#report-status',
    topic: 'Why an operator watches the objects that it creates',
    ask:
      'Your operator watches both Websites and their Deployments. A Website asks for two ' +
      'replicas, and during a traffic spike, a teammate scales its Deployment to four. What do ' +
      'the two specs say a minute later?',
    options: [
      {
        text: 'Four in both the Website and the Deployment',
        why: 'The Website’s spec is the desired state. The operator writes only its status.',
      },
      {
        text: 'Two in both the Website and the Deployment',
        right: true,
        why:
          'The Deployment’s watch event triggers a reconcile, which patches it back. To scale ' +
          'it, change the Website.',
      },
      {
        text: 'Two in the Website, four in the Deployment',
        why:
          'That would last for a while if the operator watched only Websites. This one notices ' +
          'right away.',
      },
    ],
    source: 'https://book.kubebuilder.io/reference/watching-resources/secondary-owned-resources',
  },
  {
    id: 'write-operator-uninstall-order',
    step: '/write-operator/#in-production',
    topic: 'How a finalizer makes deletion depend on an operator',
    ask:
      'An operator creates an external DNS record for each Website, and adds a finalizer so ' +
      'that it can clean up. You uninstall the operator but keep the CRD, then delete a ' +
      'Website. What’s left an hour later?',
    options: [
      {
        text: 'The record, but not the Website',
        why:
          'That’s the result without a finalizer. With one, the Website stays, and there’s no ' +
          'timeout.',
      },
      {
        text: 'The Website, but not the record',
        why: 'A finalizer is only a marker. The cleanup code is in the operator, which is gone.',
      },
      {
        text: 'Neither the Website nor the record',
        why:
          'The garbage collector can’t delete anything outside the cluster, and it doesn’t ' +
          'remove an operator’s finalizer.',
      },
      {
        text: 'Both the Website and the record',
        right: true,
        why:
          'Deletion waits for the finalizer. Only the operator would delete the record and ' +
          'then remove that finalizer.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/',
  },
];
