/*
 * The scheduler: a node for each pod.
 *
 * A new pod has no node, and so no kubelet looks after it. The scheduler watches for such pods. It
 * takes one after another, strikes out the nodes where it can't run, scores those that are left,
 * and writes the best one's name on the pod. That is all it does: the kubelet of that node sees its
 * name and starts the containers. A pod that has a node is never moved.
 *
 *     kube-scheduler.ts   flags, health, the election
 *     scheduler.ts        one pod after another, and what news wakes those that fitted nowhere
 *     framework.ts        runs the filters and scores for one pod
 *     plugins/            what is looked at: taints, labels, resources, ports, neighbours
 *     queue.ts            pods that wait
 *     requeue.ts          which events give an unschedulable pod another attempt
 *     nominations.ts      room reserved for pods that have preempted others
 *     reporter.ts         events, pod conditions and the deletion of victims
 *     snapshot.ts         the cluster as it will be when all that was decided has happened
 *     preemption.ts       where less important pods would have to make room
 *
 * Not simulated: devices, extenders, gang scheduling and plugin settings in `--config`.
 *
 * Source: Kubernetes v1.36 pkg/scheduler, cmd/kube-scheduler
 */
export { kubeScheduler, schedulerImages, type SchedulerView } from './kube-scheduler.ts';
