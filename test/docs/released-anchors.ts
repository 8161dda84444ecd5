/**
 * The anchors of the released runbooks, grouped by the release that added them. Deployed pages and alarms link to them,
 * so never remove one from this list.
 */
export const releasedAnchors: readonly string[] = [
  // b4ee79d
  `runbook what-the-page-says holds automationoff separated rolesunclear unexpectedprimary journalbehind targetunfit
  coolingdown datastillarriving dataunknown toofewconfirmations changeinprogress notpersistent notpreferred
  lossabovelimit planchanged claimlost claimrefused approvaldeclined unanswered differences outageignored
  primaryunpublished unconfirmed takesnowrites unreadable notamember runatwork recordnotchanged switchunreadable
  failures invalidrequest unknowndatastore reconcileatwork promotionnotcalled promotionrefused switchedoff
  promotiontimedout primarytakesnowrites separationnotcalled separationrefused separationtimedout
  anotherregionpromoted superseded publicationfailed recordconflict recordbusy verificationfailed settingmissing
  another-error alarms data-arriving primary-reachable probe-ran primary-down replication-broken executions-failed
  executions-timed-out executions-aborted reconcile-failing alarms-dropped what-people-decide a-request-for-approval
  the-switch acknowledge-a-promotion break-glass last-resort-separate rebuild-after-a-separation after-it-is-over
  what-is-left-to-do`,
  // 3bc082e
  `situations read-the-roles runs alreadyprimary outageinprogress lagtoohigh fenceunavailable enginetooold
  fenceforbidden cachefull camebackempty notfollowing acknowledgementignored standbydown unknownmember nobodyispaged
  witnesssilent primaryoutofreach triggerdisabled awayfromhome clientalarmmissing metricsmissing nostandby
  notredundant deploymentsdiffer littleconcurrency switchforgotten replicationstopped shardnotreplicated
  rehearsaloverdue promotionthrottled primarycamebackempty parameterencrypted recordunresolved backupfailed
  clusterrefused restorefailed warmupfailed game-days-failed game-days-aborted backup-age caches-unwatched game-days
  restore-a-cache lead-clients-home-after-a-restore backups`,
  // 644b9caf
  `index test-the-pages without-cluster-mode with-cluster-mode change-only-the-dns-record fail-over restore-tests
  an-emptied-cache nameleadselsewhere flagnotdeleted findings standbyunfit cachetoolarge standbyaway standbysilent
  addressnotstored queuesilent flagunwritable flagunseen takeoverendpointwrong manyshards checkfailed
  secondarysaysmaster promotionuntried restore-findings restorewouldfail testclusterleft restoretestfailed
  restoreuntested nobackup notchecked backups-unreported restores-unreported`,
  // ddfd381b
  `the-key what-you-decide if-dns-could-not-follow repair-a-stack promotionundone primarynotannounced standbydiffers`,
  // c108f51f
  `stop-the-clients-of-a-replaced-primary go-back-to-an-earlier-backup primaryflapping notdemoted promotionpending
  recordmoved reconcilestopped replicationbehind loginsdiffer restorediffers in-a-named-deployment`,
  // 5c0a4a8d
  `restore-by-hand what-wakes-you restartstuck restartwouldfail restartrisky checks-stopped services-unwatched
  after-a-restart keep-a-restored-cluster rehearsals-and-backups`,
  // c6d9ecbf
  `switch-over a-lost-region cachessplit parameteredited backupnotloaded backups-unmeasured rejoined`,
].flatMap((anchors) => anchors.split(/\s+/));

/** The other places in the manual that a release names in its pages, its output or the files that it generates. */
export const releasedLinks: readonly string[] = `
  SECURITY.md#permissions SECURITY.md#restrict-who-can-approve docs/backup-reference.md
  docs/backups.md#load-a-backup-into-a-global-datastore docs/backups.md#recover-a-deleted-backup
  docs/backups.md#restore-into-an-isolated-network docs/bootstrap.md#passwords docs/bootstrap.md#remove
  docs/change.md#remove-everything docs/change.md#retained-resources docs/change.md#turn-compact-on-or-off docs/cli.md
  docs/clients.md#authentication docs/clients.md#cluster-mode docs/clients.md#restart-the-service
  docs/clients.md#the-login docs/configuration.md docs/console.md docs/deploy.md#connect-your-applications
  docs/deploy.md#if-terraform-or-cloudformation-owns-the-global-datastore docs/deploy.md#permissions-in-the-cache
  docs/deploy.md#turn-on-automatic-failover docs/deployments.md#move-a-datastore docs/kubernetes.md
  docs/measurements.md#cost docs/measurements.md#promotion docs/operations.md docs/paging.md
  docs/peering.md#the-proxy docs/peering.md#without-peering docs/proxy-reference.md
  docs/proxy.md#without-a-path-between-the-vpcs docs/proxy.md#without-connectivity-between-the-vpcs
  docs/restart.md#limits docs/restart.md#without-peering docs/safety.md docs/takeover.md
  docs/terraform.md#protect-your-caches docs/trial.md docs/url.md`
  .trim()
  .split(/\s+/);
