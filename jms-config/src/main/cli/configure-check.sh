# Part of configure.sh: refuses a server on which the scripts or the EAR would fail.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

check_distribution() {
  version=
  for jar in "$JBOSS_HOME"/modules/system/layers/base/org/jboss/as/product/main/wildfly-*product-conf-*.jar; do
    [ ! -e "$jar" ] || version=$(basename "${jar##*-conf-}" .jar)
  done
  tested="Restante is tested on WildFly 35 and 39."
  case ${version%%.*} in
  35 | 39) ;;
  [12][0-9] | 3[0-4]) refuse "WildFly $version is too old." "$tested" ;;
  '') note "Warning: the version of the server in $JBOSS_HOME is unknown. $tested" ;;
  *) note "Warning: this is WildFly $version. $tested" ;;
  esac
  for module in io.micrometer org.wildfly.extension.microprofile.openapi-smallrye org.apache.qpid.proton; do
    has_module $module ||
      refuse "the server in $JBOSS_HOME lacks the module $module." \
        "Restante needs the full distribution of WildFly. JBoss EAP would need its MicroProfile expansion pack."
  done
}

check_target() {
  if in_domain; then
    has /domain || refuse "--profile and --server-group are only for a managed domain, and this server is standalone."
    check_groups
    check_trace_properties
  elif has /domain; then
    refuse "this is a managed domain. Add --profile and --server-group. It has:" "$(list_groups)"
  else
    has /server || refuse "$target has no configuration of WildFly."
  fi
}

list_groups() {
  below /domain/server-groups/server-group= | sed -n 's,^\([^/]*\)/profile=\(.*\),  --profile=\2 --server-group=\1,p'
}

# A change of a profile reaches all its servers. Those of another group may lack the modules, and would not start.
check_groups() {
  for group in $groups; do
    has "/domain/server-groups/server-group=$group/profile=$profile" ||
      refuse "the domain has no server group $group with the profile $profile. It has:" "$(list_groups)"
  done
  clone="/profile=$profile:clone(to-profile=NAME)"
  for group in $(list_groups | sed -n "s/^  --profile=$profile --server-group=//p"); do
    is_named "$group" ||
      refuse "the server group $group also uses the profile $profile." \
        "Add it to --server-group, or give Restante's groups a copy of the profile: $clone"
  done
  if [ "$action" != undo ] && grep -q "/includes=$profile\$" "$work/outline"; then
    refuse "another profile includes the profile $profile." "Give Restante's groups a copy of the profile: $clone"
  fi
}

# 91-traces adds its properties together with the subsystem. A later group would export its log lines without them.
check_trace_properties() {
  has_subsystem opentelemetry && has_property otel.logs.exporter && has_property wildfly.multiple.metrics.warn ||
    return 0
  for group in $groups; do
    has "/domain/server-groups/server-group=$group/system-properties/property=otel.logs.exporter" ||
      refuse "the profile sends traces, but the server group $group lacks their system properties." \
        "Copy the four properties of 91-traces.cli from another group."
  done
}

check_resources() {
  require "Use a configuration that derives from standalone-full.xml, or in a domain from the profile full." \
    datasources ee ejb3 io jaxrs jpa logging messaging-activemq microprofile-config-smallrye naming \
    resource-adapters transactions undertow weld
  if $shared; then
    has_subsystem messaging-activemq/server=restante ||
      require "Restante's broker needs this security domain." elytron/security-domains/security-domain=ApplicationDomain
    has_subsystem undertow/server=default-server/host=default-host/location=/ ||
      note "Warning: default-host has no location /. While Restante is not deployed, clients get 404 instead of 503."
  else
    require "Without --shared, the scripts change these resources. Use --shared, or add them." \
      undertow/server=default-server/http-listener=default undertow/server=default-server/https-listener=https \
      undertow/server=default-server/host=default-host io/worker=default remoting messaging-activemq/server=default \
      ejb3/pools/bean-instance-pools/strict-max-pool=slsb-strict-max-pool
    [ "$(socket_groups | wc -l)" -le 1 ] ||
      refuse "the server groups have different socket binding groups." "Use --shared, which adds no socket binding."
  fi
}

# require ADVICE PATH...
require() {
  advice=$1 missing=
  shift
  for path; do
    has_subsystem "$path" || missing="${missing:+$missing, }subsystem=$path"
  done
  [ -z "$missing" ] || refuse "$target lacks $missing." "$advice"
}

check_changeable() {
  if ! $connect; then
    check_stopped
    [ -w "$directory" ] || refuse "this user cannot write to $directory." "Run the command as the server's user."
  elif [ "$micrometer" = remove ] && [ "$action" = apply ]; then
    refuse "the deployments of a running server use its Micrometer subsystem." \
      "Stop WildFly, and repeat the command without --connect."
  elif has_started_servers && needs_stopped_servers; then
    refuse "this change needs stopped servers. Run in jboss-cli.sh:" \
      "$(for group in $groups; do echo "  /server-group=$group:stop-servers(blocking=true)"; done)"
  fi
}

# A running server of a domain accepts new resources, but does not give up its drivers, connectors and JNDI names.
needs_stopped_servers() {
  case $scripts in *93-default-jms.cli*) has_subsystem naming/bindings/lookup=java:/JmsXA || return 0 ;; esac
  case $scripts in *94-local-jms.cli*) has_subsystem naming/bindings/lookup=java:/ConnectionFactory || return 0 ;; esac
  [ "$action" = undo ] || ! { $shared || has_subsystem remoting/http-connector=unreachable; }
}

# A running server has its configuration in memory. With the next change, it would overwrite the file.
check_stopped() {
  if in_domain; then
    running=$(processes_with org.jboss.as.host-controller -Dlogging.configuration=file: "$directory/logging.properties")
  else
    running=$(processes_with org.jboss.as.standalone -Djboss.server.base.dir= "$base")
  fi
  [ -z "$running" ] ||
    refuse "WildFly runs on $base (process $running) and would overwrite the changes." \
      "Run \"configure.sh $action --connect\", or stop WildFly and repeat the command." \
      "If its management port is not 9990, add for example --controller=localhost:10090."
}
