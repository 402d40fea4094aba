/* The words that people use, compared with the site's. Any inflection of a word will do. */

const split = (lines: string): string[][] =>
  lines
    .trim()
    .split('\n')
    .map((line) => line.split(',').map((name) => name.trim()));

/** Each line has names for one thing, which are all indexed and searched as the first. */
export const synonyms = split(`
kubernetes, k8s, k8, kube
control plane, master
api server, kube api server, kube apiserver, kube api, kubeapi server
controller manager, kube controller manager, kcm
cloud controller manager, ccm
scheduler, kube scheduler
kube proxy
worker, minion, slave, data plane
high availability, ha, highly available, high available
load balancer, lb, load balancing, loadbalancing
virtual ip, vip, floating ip
certificate, cert, crt
certificate authority, ca
certificate signing request, csr
subject alternative name, san
custom resource definition, crd
pod disruption budget, pdb, disruption budget
persistent volume claim, pvc
persistent volume, pv
service account
service, svc
namespace, ns
stateful set, sts
daemon set
replica set
config map
cluster ip
node port
core dns, kube dns
kubeconfig, kube config
cri, container runtime interface
cni, container network interface
csi, container storage interface
rbac, role based access control
api priority and fairness, apf
oom, out of memory
tls, ssl
not ready, unready
backup, back up, backed up, backing up
setup, set up, setting up
shutdown, shut down, shutting down
rollback, roll back, rolled back, rolling back
rollout, roll out
failover, fail over, fails over
timeout, time out, timed out, times out, timing out
lifecycle, life cycle
runbook, playbook
zone, availability zone, az
data center, data centre, dc
application, app
configuration, config
database, db
add, adding
create, creation
build, built
break, broken, broke
fail, failure
expire, expiry
recover, recovery
choose, choice, chose
lose, lost, loss
hang, hung
die, dead, died, dying, death
defragment, defrag
component, building block, made of, made up of, consist of, moving part
remove, get rid of
init, initialize, initialise
practice, practise
two, 2
three, 3
five, 5
not, cannot, cant, wont, dont, doesnt, didnt, isnt, arent, couldnt, unable
`);

/** Each line has words of similar meaning. A query for one also finds the others, less strongly. */
export const relatedWords = split(`
down, fail, die, crash, outage, lose, stop, offline, unavailable
broken, fail
unreachable, inaccessible, unavailable, unresponsive
external, outside, separate, dedicated
stuck, hang, frozen, freeze, forever
slow, latency, throttle
component, part, piece
replica, copy, instance
delete, remove
remove, decommission, retire
replace, swap
add, join
add, grow, expand, bigger
create, build, setup, install, bootstrap
restore, recover
restore, rollback, revert, undo
backup, snapshot
renew, rotate, regenerate, refresh, extend
upgrade, update
change, update
migrate, move, convert, switch
change, modify, edit
restart, reboot
shutdown, power
debug, troubleshoot, diagnose, investigate
compare, difference, versus, vs, comparison
choose, pick, decide, select, assign
communicate, talk, connect, reach
store, save, keep, persist
resolve, lookup, resolution, dns
permission, rbac, authorization, forbidden
node, host, machine, vm, server
size, quota, space
check, verify, status
evict, reschedule, migrate, rebalance
survive, tolerate, resilient
zone, data center, region
application, workload, website
manifest, yaml
tls, certificate, x509
`);

/** Left out of both the pages and the queries. */
export const stopWords = `
a about actually after again all also am an and any anybody anyone are as at be because been being
both but by can could did do does doing each else even ever exactly for from had has have having he
her here his how i if im in into is it its itself ive just let ll may me might must my of on or our
please re really s shall she should so some someone such than thank thanks that the their them then
there these they this those though to too us ve very via was we were what whats when where whether
which while who whom whose why will with would you your
`
  .trim()
  .split(/\s+/);

/** Common in questions, whatever their subject, so they count for little. */
export const fillerWords = `
kubernetes cluster error issue problem happen go goes went get got getting give make use using need
want way best good better right correct proper possible know understand explain mean meaning
purpose help fix solve tell show see find work working try trying thing question example still always
keep stay anymore now new one only other same between inside within up out not no many much state
message following existing simple recommended vs versus due bug cause support automatically
manually properly define definition term eli5 suddenly randomly sometimes often constantly anyway
safely official document approach idea ok fine least take took return something lab
difference differ relate relation relationship
`
  .trim()
  .split(/\s+/);
