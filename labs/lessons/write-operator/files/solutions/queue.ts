// Like kube.ts in this folder, it lets a solution use the skeleton's imports.
export * from '../queue.ts';
