import { authorityFile, defaultAddresses, type Member, type ProxyPlan } from './plan.ts';

/** Generates haproxy.cfg. The files in `lua/` depend on its variables and section names. Pure. */
export const generateHaproxyConfig = (plan: ProxyPlan): string =>
  `${[
    usage,
    buildSettingsSection(plan),
    buildGlobalSection(plan),
    buildResolversSection(plan),
    buildDefaultsSection(plan),
    applicationSection,
    buildRouteSections(plan),
    ...plan.members.map((member) => buildCheckSection(member, plan)),
    addressesSection,
    statusSection,
  ].join('\n\n')}\n`;

const formatVariable = (name: string): string => `\${${name}}`;
/** The status address is unique per proxy on a machine, so it is also used to name the proxy's internal sockets. */
const statusAddress = formatVariable('PROXY_STATUS');

const usage = `#
# All settings come from environment variables. An empty variable is treated as unset.
#   CACHE_PASSWORD, CACHE_USER  the credentials for health checks. The application sends its own.
#   PROXY_LISTEN                the address for the application, without TLS (default: ${defaultAddresses.listen})
#   PROXY_STATUS                the address of /ready and /metrics (default: ${defaultAddresses.status})
#   PROXY_EPOCH_FILE            a writable file that stores the highest epoch across restarts
#   PROXY_CA_FILE               a file with the certificate authorities to trust
#   PROXY_STALE_READS           true sends connections to a replica while the primary is down (default: false)

.if !version_atleast(2.6) || !feature(LUA) || !feature(OPENSSL)
  .alert "These files need HAProxy 2.6 or later, built with Lua and OpenSSL."
.endif`;

const buildSettingsSection = ({ ca }: ProxyPlan): string => {
  const defaults = {
    PROXY_LISTEN: defaultAddresses.listen,
    PROXY_STATUS: defaultAddresses.status,
    PROXY_CA_FILE: ca ? authorityFile : '@system-ca',
    PROXY_STALE_READS: 'false',
  };
  const formatEquals = (name: string, value: string): string => `streq("${formatVariable(name)}","${value}")`;
  return `global
${Object.entries(defaults)
  .map(([name, value]) => `.if ${formatEquals(name, '')}\n  setenv ${name} ${value}\n.endif`)
  .join('\n')}
.if !${formatEquals('PROXY_STALE_READS', 'true')} && !${formatEquals('PROXY_STALE_READS', 'false')}
  .alert "PROXY_STALE_READS must be true or false."
.endif`;
};

const buildGlobalSection = ({ datastore, members }: ProxyPlan): string => `global
  default-path config
  # Connections must not be routed while Lua switches the primary, so use one thread and never preempt Lua.
  nbthread 1
  tune.lua.forced-yield 1000000
  # Higher than the frontend limits, so that a health check can always connect.
  maxconn 4100
  # If the open file limit is too low for this, Lua admits fewer connections.
  no strict-limits
  # After a failover, all clients reconnect at once. Their TLS handshakes must not starve the health checks.
  tune.maxaccept 4
  # Otherwise, two proxies on the same address would silently share its connections.
  noreuseport
  setenv PROXY_DATASTORE ${datastore}
  setenv PROXY_MEMBERS "${members
    .map(({ region, host, port }) => `${region}=${host}:${port}`)
    .toSorted()
    .join(' ')}"
.if feature(EPOLL)
  # Linux has abstract sockets, which do not need a writable folder.
  setenv PROXY_SOCKETS "abns@gdf-${statusAddress}-"
.else
  setenv PROXY_SOCKETS "unix@/tmp/gdf-${statusAddress}-"
.endif
.if version_atleast(3.1)
  tune.lua.bool-sample-conversion normal
.endif
  lua-prepend-path ./?.lua
  lua-load follow.lua`;

const buildResolversSection = ({ nameserver }: ProxyPlan): string => `resolvers dns
  ${nameserver ? `nameserver given ${nameserver}` : 'parse-resolv-conf'}
  accepted_payload_size 4096
  timeout resolve 1s
  # While DNS is failing, each member keeps its last address. 24d is the maximum that HAProxy allows.
  hold nx 24d
  hold other 24d
  hold refused 24d
  hold timeout 24d`;

const buildDefaultsSection = ({ tls }: ProxyPlan): string =>
  [
    'defaults',
    'mode tcp',
    'retries 0',
    'timeout connect 2s',
    'timeout client 5s',
    'timeout server 5s',
    'default-server weight 0',
    ...(tls ? [`default-server ssl verify required ca-file "${formatVariable('PROXY_CA_FILE')}"`] : []),
  ].join('\n  ');

const applicationSection = `frontend application
  bind "${formatVariable('PROXY_LISTEN')}"
  # Higher than Lua's limit, so that a rejected client receives the reason.
  maxconn 4020
  # Subscribers and blocking commands can be idle for a long time.
  timeout client 24d
  timeout client-fin 5s
  option clitcpka
  tcp-request session set-var(sess.rank) fe_conn
  tcp-request inspect-delay 24d
  tcp-request content lua.refuse_excess
  # This waits for the first byte. No command starts with the same byte as a TLS handshake.
  tcp-request content lua.refuse_tls if { req.payload(0,1) -m bin 16 }
  # If there is no route, a new connection waits. Rejecting it would make the client back off.
  tcp-request content lua.await_route
  use_backend stale-reads if { nbsrv(stale-reads) gt 0 }
  default_backend primary`;

const buildRouteSections = (plan: ProxyPlan): string =>
  `# Lua sets weight 1 on at most one server in the next two backends, and only after checking that server's address.
# Do not add "option nolinger": it drops the last command if a client closes right after sending it.
${['primary', 'stale-reads'].map((name) => buildRouteSection(name, plan)).join('\n\n')}`;

const buildRouteSection = (name: string, plan: ProxyPlan): string => `backend ${name}
  balance roundrobin
  tcp-response content lua.note_handshake
  # The timeout includes the TLS handshake, which can be slow on a busy server.
.if version_atleast(3.2)
  timeout connect 24d
.else
  # Older versions cannot close a connection during its handshake, so it must time out before a failover.
  timeout connect 35s
.endif
  timeout server 24d
  timeout server-fin 5s
  option srvtcpka
.if feature(EPOLL)
  # NAT gateways and firewalls drop connections that are idle for a few minutes.
  srvtcpka-idle 60s
  # Older versions cannot close a connection whose buffers are full, so the kernel has to do it.
  ${plan.members.map((member) => `${formatRouteServer(member, plan)} tcp-ut 10s`).join('\n  ')}
.else
  ${plan.members.map((member) => formatRouteServer(member, plan)).join('\n  ')}
.endif`;

/** This address is never used, because Lua replaces it before enabling the server. */
const formatRouteServer = (member: Member, plan: ProxyPlan): string =>
  `server ${member.region} ipv4@127.0.0.1:${member.port}${formatTlsOptions(member, plan)}`;

const buildCheckSection = (member: Member, plan: ProxyPlan): string => {
  const { region } = member;
  return `# Health checks for ${region} go through this listener, because Lua's TLS does not verify certificates.
listen check-${region}
  bind "${formatVariable('PROXY_SOCKETS')}${region}"
  # This does not log anything. A log format is the only way to pass the reason for a failure to Lua.
  log ring@buf0 local0 emerg
  log-format "%[lua.note_end_of_check(${region})]"
  balance roundrobin
  use-server ${region} if TRUE
  ${formatCheckServer(member, plan)}`;
};

const formatCheckServer = (member: Member, plan: ProxyPlan): string => {
  const { region, host, port } = member;
  const firstAddress = plan.nameserver ? (plan.addresses?.[host] ?? 'none') : 'libc,none';
  const resolution = `init-addr ${firstAddress} resolvers dns resolve-prefer ipv4 resolve-opts allow-dup-ip`;
  return `server ${region} ipv4@${host}:${port} ${resolution}${formatTlsOptions(member, plan)}`;
};

const formatTlsOptions = ({ host }: Member, { tls }: ProxyPlan): string =>
  tls ? ` sni str(${host}) verifyhost ${host}` : '';

const addressesSection = `# After a reload, the old process gets the members' addresses from this frontend.
frontend addresses
  bind "${formatVariable('PROXY_SOCKETS')}addresses"
  maxconn 5
  tcp-request content use-service lua.addresses`;

const statusSection = `frontend status
  mode http
  bind "${statusAddress}"
  maxconn 30
  http-request use-service lua.ready if { path /ready }
.if feature(PROMEX)
  http-request use-service prometheus-exporter if { path /metrics }
.endif
  http-request return status 404 content-type text/plain string "The proxy has /ready and /metrics.\\n"`;
