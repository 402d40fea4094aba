// This file puts the lesson into the etcd worker, which is smaller because it has no Kubernetes.
export { lesson } from './lesson.ts';
