# Part of configure.sh: reads the configuration, and answers questions about it.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

# Sets "target" to a description for the user. Writes the whole outline, and that of the profile alone.
read_configuration() {
  if $connect; then
    target="the running server"
    ask_server "$@"
    # The CLI prints the XML as a quoted string.
    sed -e 's/\\[nrt]/ /g' -e 's/\\//g' "$work/answers" | LC_ALL=C awk -f outline.awk >"$work/outline"
  else
    find_configuration
    [ -f "$target" ] || refuse "$target does not exist." "RESTANTE_SERVER_CONFIG names another configuration."
    [ -r "$target" ] || refuse "this user cannot read $target."
    : >"$work/answers"
    LC_ALL=C awk -f outline.awk <"$target" >"$work/outline"
  fi
  if in_domain; then
    ! $connect || target="the running domain"
    target="the profile $profile of $target"
    below "/domain/profiles/profile=$profile/" >"$work/profile"
  else
    below /server/profile/ >"$work/profile"
  fi
}

find_configuration() {
  if in_domain; then
    configuration=${RESTANTE_SERVER_CONFIG:-domain.xml}
    base=$(java_property jboss.domain.base.dir "$JBOSS_HOME/domain")
    directory=$(java_property jboss.domain.config.dir "$base/configuration")
  else
    configuration=${RESTANTE_SERVER_CONFIG:-standalone-full.xml}
    base=$(java_property jboss.server.base.dir "$JBOSS_HOME/standalone")
    directory=$(java_property jboss.server.config.dir "$base/configuration")
  fi
  case $configuration in
  /*) target=$configuration ;;
  *) target=$directory/$configuration ;;
  esac
}

# java_property NAME DEFAULT: prints the value that JAVA_OPTS gives to a system property.
java_property() {
  value=$2
  for option in ${JAVA_OPTS-}; do
    case $option in "-D$1="*) value=${option#*=} ;; esac
  done
  echo "$value"
}

# After a prompt for a login, the CLI prints to the terminal and not to its standard output. So each command names the
# file for its answer.
ask_server() {
  answers=$(echo "$work/answers" | sed 's/ /\\ /g')
  query='/host=*/server-config=*:query'
  cat >"$work/questions.cli" <<END
if (outcome == success && result == default) of /core-service=server-environment:read-attribute(name=stability)
  echo default-stability >> $answers
end-if
if (outcome == success) of /core-service=server-environment:read-attribute(name=home-dir)
  /core-service=server-environment:read-attribute(name=home-dir) >> $answers
end-if
if (result == STANDALONE) of :read-attribute(name=launch-type)
  /deployment=*:read-attribute(name=runtime-name) >> $answers
end-if
if (outcome == success) of /subsystem=transactions/log-store=log-store:probe
  /subsystem=transactions/log-store=log-store/transactions=*:read-attribute(name=id) >> $answers
end-if
if (result == DOMAIN) of :read-attribute(name=launch-type)
$(for group in $groups; do echo "  $query(select=[status],where={group=$group}) >> $answers"; done)
end-if
:read-config-as-xml() >> $answers
END
  jboss_cli "$@" --file="$work/questions.cli" >&2 || refuse "jboss-cli.sh could not read the configuration."
}

has_default_stability() {
  grep -qx default-stability "$work/answers"
}

# Prints the JBOSS_HOME of a running standalone server.
home_of_server() {
  sed -n 's,^ *"result"[ =>:]*"\(/[^"]*\)".*,\1,p' "$work/answers"
}

has_started_servers() {
  grep -q '"status".*"START' "$work/answers"
}

# Prints the names of the deployments other than Restante.
applications() {
  {
    for group in $groups; do
      below "/domain/server-groups/server-group=$group/deployments/deployment="
    done
    below /server/deployments/deployment=
    sed -n 's/.*"deployment"[ =>:]*"\([^"]*\)".*/\1/p' "$work/answers"
    if ! $connect && ! in_domain; then
      for file in "$base"/deployments/*.[ejrw]ar; do
        [ ! -e "$file" ] || basename "$file"
      done
    fi
  } | grep -v -e / -e '^restante[^.]*\.ear$' | sort -u
}

# Tells whether the server's transaction log has an entry. The files do not show this for a journal or a database.
may_have_unfinished_transactions() {
  if $connect; then
    grep -q '"transactions" *[=:]' "$work/answers"
  else
    store=$(java_property jboss.server.data.dir "$base/data")/tx-object-store
    has_subsystem transactions/use-journal-store || has_subsystem transactions/jdbc-store ||
      [ -n "$(find "$store" -type f -path '*/StateManager/*' 2>/dev/null | sed -n 1p)" ]
  fi
}

# Prints the rest of each line of the outline that begins with the argument.
below() {
  awk -v start="$1" 'index($0, start) == 1 { print substr($0, length(start) + 1) }' "$work/outline"
}

has() {
  grep -qxF "$1" "$work/outline"
}

# The argument is the name of a subsystem, or the path of an element in it.
has_subsystem() {
  grep -qxF "subsystem=$1" "$work/profile"
}

has_property() {
  for group in $groups; do
    ! has "/domain/server-groups/server-group=$group/system-properties/property=$1" || return 0
  done
  has "/server/system-properties/property=$1"
}

has_module() {
  for layer in "$JBOSS_HOME/modules" "$JBOSS_HOME"/modules/system/*/*; do
    [ ! -e "$layer/$(echo "$1" | tr . /)/main/module.xml" ] || return 0
  done
  return 1
}

# Prints the socket binding groups of the named server groups.
socket_groups() {
  for group in $groups; do
    below "/domain/server-groups/server-group=$group/socket-binding-group="
  done | sort -u
}

# processes_with MODULE OPTION FILE: prints the ids of the processes of WildFly whose option names the file. It looks at
# arguments, because a crashed server leaves files behind, and any server can use the ports. The prefix /proc/ID/root
# tells apart the paths of containers and those of this machine.
# shellcheck disable=SC3013 # -ef is in POSIX since 2024, and in dash and bash.
processes_with() {
  if [ -d /proc/self ]; then
    grep -lsF "$1" /proc/[0-9]*/cmdline | cut -d / -f 3 | while read -r id; do
      echo "$id $(tr '\0' '\n' 2>/dev/null <"/proc/$id/cmdline" | sed -n "s/^$2//p" | tail -n 1)"
    done
  else
    ps -A -ww -o pid= -o args= | sed -n "/$1/s/^ *\([0-9]*\) .* $2/\1 /p" | sed 's/ -.*//'
  fi | while read -r id file; do
    root=/proc/$id/root
    [ -d "$root/" ] || root=
    if [ -n "$file" ] && [ "$root$file" -ef "$3" ]; then
      echo "$id"
    fi
  done
}
