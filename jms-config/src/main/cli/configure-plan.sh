# Part of configure.sh: chooses the scripts, and adapts their commands to the server.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

# The configuration says in which mode the scripts were applied. The other mode would overwrite settings.
choose_mode() {
  installed=true
  if has_property io.restante.own-broker || has_subsystem messaging-activemq/server=restante; then
    shared=true
  elif has_subsystem datasources/datasources/datasource=RestanteDS ||
    has_subsystem datasources/datasources/drivers/driver=restante; then
    ! $shared ||
      refuse 'the scripts were applied without --shared. Run "configure.sh undo" first.' \
        'Before that, copy the settings of the config source "restante", which the undo removes.'
  else
    installed=false
    # A second undo must not give a shared server the defaults of WildFly.
    [ "$action" != undo ] || shared=true
    application=$(applications | sed -n 1p)
    if ! $shared && [ -n "$application" ]; then
      note "The server counts as shared, because it has the deployment $application."
      shared=true
    fi
  fi
}

# Sets "identifier" to the default of the node identifier that 50-transactions writes, or to nothing. An identifier that
# an administrator has chosen stays. The recovery ignores the transactions of a former identifier.
# shellcheck disable=SC2016 # The expressions are those of WildFly.
choose_identifier() {
  identifier=
  current=$(sed -n 's,^subsystem=transactions/core-environment/node-identifier=,,p' "$work/profile")
  case $action:$current in
  undo:'${jboss.tx.node.id:1}') ;;
  undo:'${jboss.tx.node.id:${env.RESTANTE_NODE:'* | undo:'${jboss.tx.node.id:restante-'*) identifier=default ;;
  undo:'${jboss.tx.node.id:${jboss.node.name}}') $shared || identifier=default ;;
  undo:*) ;;
  *: | *:1 | *:'${jboss.tx.node.id:1}' | *:'${jboss.tx.node.id:${env.RESTANTE_NODE:1}}') identifier=$(new_identifier) ;;
  esac
  if [ -n "$identifier" ] && [ -z "$only" ] && ! in_domain && may_have_unfinished_transactions; then
    note "The node identifier stays, because the server may have unfinished XA transactions." \
      "Repeat the command when they have ended, or give the server its own jboss.tx.node.id then."
    identifier=
  fi
}

# WildFly does not start with an identifier of more than 23 bytes, so a shared server gets none from its environment.
# shellcheck disable=SC2016 # The expressions are those of WildFly.
new_identifier() {
  own=restante-$(od -A n -N 6 -t x1 /dev/urandom | tr -d ' \n')
  if in_domain; then
    # All servers of a host have the same environment. Their node name is HOST:SERVER.
    $shared || echo '${jboss.node.name}'
  elif $shared; then
    echo "$own"
  else
    echo "\${env.RESTANTE_NODE:$own}"
  fi
}

# Sets "micrometer" to what happens to the subsystem: add, remove or leave.
choose_micrometer() {
  micrometer=leave
  [ -z "$only" ] || return 0
  if has_subsystem micrometer && ! scripts_added_micrometer; then
    note "The Micrometer subsystem is the server's own, and stays as it is."
  elif [ "$action" != undo ] && wants_micrometer; then
    micrometer=add
    note "Warning: with the Micrometer subsystem, an application that produces its own MeterRegistry fails to deploy" \
      "(WELD-001409), and the management port serves /prometheus without a password. To do without the subsystem," \
      "add --no-micrometer, now or later. Restante also serves its metrics at /restante/v1/metrics."
  elif has_subsystem micrometer; then
    micrometer=remove
  fi
}

# On a server that is not shared, the scripts leave no mark. But they never add a registry for OTLP.
scripts_added_micrometer() {
  if $shared; then
    has_property io.restante.added-micrometer
  else
    $installed && ! in_domain && ! has_property io.restante.no-micrometer && ! has_subsystem micrometer/otlp-registry
  fi
}

wants_micrometer() {
  if [ "$micrometer_option" = --no-micrometer ]; then
    return 1
  elif in_domain; then
    reason="a managed domain refuses the registry for Prometheus"
  elif ! has_module io.prometheus || has_default_stability; then
    reason="this server has no registry for Prometheus"
  elif [ -z "$micrometer_option" ] && has_property io.restante.no-micrometer; then
    reason="an earlier run has left it out. --micrometer adds it"
  else
    return 0
  fi
  [ -z "$micrometer_option" ] || refuse "$reason." "Leave out --micrometer."
  note "The Micrometer subsystem is left out, because $reason."
  return 1
}

# Sets "scripts" to the files in their order. Those of the modules, 05 to 07, are not among them.
choose_scripts() {
  scripts=
  for script in 08-*.cli [1-9]*.cli; do
    case $action:$script in
    undo:*-undo.cli) ! is_undone "$script" || scripts="$script $scripts" ;;
    undo:*) ;;
    *) ! { fits_server "$script" && is_wanted "$script"; } || scripts="$scripts $script" ;;
    esac
  done
  # The repetition of an interrupted switch must still count as a new one.
  scripts=$(echo "$scripts" | sed 's/\(93-default-jms.cli\) \(94-local-jms.cli\)/\2 \1/')
  if $shared && [ "$action" != undo ] && [ -n "${RESTANTE_TLS_KEYSTORE-}" ]; then
    note "Warning: RESTANTE_TLS_KEYSTORE has no effect, because a shared server keeps its certificate."
  fi
}

is_undone() {
  case $only in
  '') fits_server "$1" ;;
  *" $1 "*) ;;
  *) return 1 ;;
  esac
}

fits_server() {
  case $1 in
  08-shared*) $shared ;;
  [468]* | 70-*-undo.cli | 75-* | 90-*) ! $shared ;;
  esac
}

is_wanted() {
  case $1 in
  08-no-micrometer.cli) [ "$micrometer" != add ] ;;
  08-no-micrometer-undo.cli) [ "$micrometer" = add ] && has_property io.restante.no-micrometer ;;
  # The brokers of format 1 could be connected. Now they must not be, so "apply" runs that undo script.
  75-cluster-undo.cli) ;;
  *-undo.cli) return 1 ;;
  90-tls.cli) [ -n "${RESTANTE_TLS_KEYSTORE-}" ] ;;
  91-traces.cli) [ -n "${RESTANTE_OTLP_ENDPOINT-}" ] ;;
  93-default-jms.cli)
    switches_jms RESTANTE_DEFAULT_JMS "${RESTANTE_DEFAULT_JMS-}" pooled-connection-factory=activemq-ra
    ;;
  50-transactions.cli) ! $shared || [ -n "$identifier" ] ;;
  94-local-jms.cli) wants_local_jms ;;
  esac
}

# A producer on a java:/ConnectionFactory of Artemis would fill a queue that no MDB reads, so a new switch includes this
# factory. After an earlier switch, Artemis may have messages for its consumers, so the operator decides.
wants_local_jms() {
  if [ -n "${RESTANTE_LOCAL_JMS-}" ]; then
    switches_jms RESTANTE_LOCAL_JMS "$RESTANTE_LOCAL_JMS" connection-factory=InVmConnectionFactory
    return
  fi
  factory=messaging-activemq/server=default/connection-factory=InVmConnectionFactory
  has_subsystem "$factory/entry=java:/ConnectionFactory" || return 1
  if has_subsystem naming/bindings/lookup=java:/JmsXA; then
    note "java:/ConnectionFactory stays on Artemis, where no MDB of Restante gets its messages." \
      "Set RESTANTE_LOCAL_JMS=true to switch it too, or false to keep it."
    return 1
  fi
  case $scripts in *93-default-jms.cli*) ;; *) return 1 ;; esac
}

# switches_jms VARIABLE VALUE FACTORY: tells whether the variable asks for the JNDI names of a factory of Artemis.
switches_jms() {
  case $(echo "${2:-false}" | tr '[:upper:]' '[:lower:]') in
  true | on) $installed || require "$1 takes the JNDI names of this factory." "messaging-activemq/server=default/$3" ;;
  false | off) return 1 ;;
  *) refuse_usage "$1 must be true or false." ;;
  esac
}

# Prints the commands of a script for this server.
commands_of() {
  edits=
  ! $shared || omit "not on a shared server"
  [ -n "$identifier" ] || omit "node identifier"
  edits="${edits}s/[$]{env.RESTANTE_NODE:1}/$identifier/;"
  ! in_domain || omit "not in a domain"
  [ "$micrometer" = add ] || omit "add Micrometer"
  [ "$micrometer" = remove ] || omit "remove Micrometer"
  case $shared:$1 in true:70-*) edits="${edits}s,/server=default/,/server=restante/,;" ;; esac
  if in_domain; then
    keep_if_used microprofile-openapi-smallrye extension.microprofile.openapi-smallrye
    keep_if_used opentelemetry extension.opentelemetry
    keep_if_used undertow/server=unreachable socket-binding=unreachable
  fi
  sed "$edits/^# BEGIN /d;/^# END /d" "$1" | if in_domain; then
    awk -v profile="$profile" -v groups="$groups" -v sockets="$(socket_groups | sed -n 1p)" -f domain.awk
  else
    cat
  fi
}

omit() {
  edits="$edits/^# BEGIN $1/,/^# END $1/d;"
}

# keep_if_used PATH RESOURCE: keeps a resource of the whole domain, if another profile has the path that needs it.
keep_if_used() {
  if below /domain/profiles/profile= | grep "/subsystem=$1\$" | grep -qv "^$profile/"; then
    edits="$edits/$2:remove/d;"
  fi
}

print_commands() {
  echo "# The commands of \"configure.sh apply\" for $target."
  echo '# Run "configure.sh modules" first, then "jboss-cli.sh --connect --file=FILE", and restart the server.'
  for script in $scripts; do
    printf '\n# ---- %s\n' "$script"
    commands_of "$script"
  done
}
