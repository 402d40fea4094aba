// Lets a solution import './kube.ts', so that it also works when it's copied over a skeleton.
export * from '../kube.ts';
