/** The checks that booting a cluster doesn't need. This is the module `object-review`. */
export { checkIgnoredFields, describeIgnoredInManifest } from './ignored-fields.ts';
export { withPodDetailErrors } from './pod-details/index.ts';
