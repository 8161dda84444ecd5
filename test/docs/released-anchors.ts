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
].flatMap((anchors) => anchors.split(/\s+/));
