#!/bin/sh
# Applies or undoes all scripts of this directory, in order.
#
#   configure.sh apply|undo                      Changes standalone-full.xml of the stopped server under $JBOSS_HOME, or
#                                                the file that RESTANTE_SERVER_CONFIG names. If the server is running,
#                                                this changes nothing.
#   configure.sh apply|undo --connect [options]  Changes a running server. The options are those of jboss-cli.sh, such
#                                                as --controller.
#   configure.sh apply --shared [--connect ...]  For a server with other applications. It changes none of their
#                                                settings, and prints what cannot be kept apart. The server stays
#                                                shared until "undo".
#
# "apply" also sets up HTTPS if RESTANTE_TLS_KEYSTORE is set, and traces if RESTANTE_OTLP_ENDPOINT is set.
# "apply" makes Restante the default for Jakarta Messaging if RESTANTE_DEFAULT_JMS is true.
# "apply" gives java:/ConnectionFactory to Restante if RESTANTE_LOCAL_JMS is true.
# "apply" also adds the JDBC drivers, the resource adapter and the problem document of 40-http.cli to $JBOSS_HOME, or
# updates them. "undo" leaves them: see 05-driver-module-undo.cli and 07-adapter-module-undo.cli.
# "apply" replaces Undertow 2.3.23, and "undo" restores it: see 06-undertow-module.cli.
set -eu

: "${JBOSS_HOME:?Set JBOSS_HOME to the directory of WildFly}"
export JBOSS_HOME
cd "$(dirname "$0")"
cli="$JBOSS_HOME/bin/jboss-cli.sh"

# Leaves out an optional script, unless it is wanted. The arguments are the script, its variable and the value.
keep_if() {
  case ${3:-false} in
  true | on) ;;
  false | off) scripts=$(echo "$scripts" | grep -v "$1") ;;
  *)
    echo "Nothing was changed, because $2 must be true or false." >&2
    exit 2
    ;;
  esac
}

case "${1-}" in
apply)
  # The brokers of format 1 could be connected. Now they must not be, so "apply" runs that undo script.
  scripts=$(ls [1-9]*.cli | grep -v -- -undo | sed 's/75-cluster/&-undo/')
  if [ -z "${RESTANTE_TLS_KEYSTORE-}" ]; then
    scripts=$(echo "$scripts" | grep -v tls)
  fi
  if [ -z "${RESTANTE_OTLP_ENDPOINT-}" ]; then
    scripts=$(echo "$scripts" | grep -v traces)
  fi
  keep_if default-jms RESTANTE_DEFAULT_JMS "${RESTANTE_DEFAULT_JMS-}"
  keep_if local-jms RESTANTE_LOCAL_JMS "${RESTANTE_LOCAL_JMS-}"
  ;;
undo) scripts=$(ls -r [1-9]*-undo.cli) ;;
*)
  sed -n '2,18s/^# \{0,1\}//p' "$0" >&2
  exit 2
  ;;
esac
action=$1
shift
shared=false
for argument in "$@"; do
  shift
  if [ "$argument" = --shared ]; then
    shared=true
  else
    set -- "$@" "$argument"
  fi
done

# Prints the process ids of the servers that use the base directory. It looks at the arguments of processes, because a
# crashed server leaves files behind, and any server can use the ports. The prefix /proc/ID/root tells apart the paths
# of containers and those of this machine.
servers_on() {
  for process in $(grep -ls 'org[.]jboss[.]as[.]standalone' /proc/[0-9]*/cmdline); do
    process=${process%/cmdline}
    directory=$(tr '\0' '\n' 2>/dev/null <"$process/cmdline" | sed -n 's/^-Djboss[.]server[.]base[.]dir=//p' | tail -n 1)
    root=$process/root
    [ -d "$root/" ] || root=
    if [ -n "$directory" ] && [ "$root$directory" -ef "$1" ]; then
      echo "${process#/proc/}"
    fi
  done
}

# A running server has its configuration in memory. With the next change, it would overwrite the file.
if [ $# -eq 0 ]; then
  base=$JBOSS_HOME/standalone
  for option in ${JAVA_OPTS-}; do
    case $option in -Djboss.server.base.dir=*) base=${option#*=} ;; esac
  done
  running=$(servers_on "$base")
  if [ -n "$running" ]; then
    echo "Nothing was changed, because WildFly runs on $base (process $running) and would overwrite the changes." >&2
    echo "Run \"configure.sh $action --connect\", or stop WildFly and repeat the command." >&2
    echo "If its management port is not 9990, add for example --controller=localhost:10090." >&2
    exit 1
  fi
fi

# The configuration says in which mode the scripts were applied. The other mode would overwrite settings.
sources=/subsystem=datasources
if [ $# -eq 0 ]; then
  directory=$base/configuration
  for option in ${JAVA_OPTS-}; do
    case $option in -Djboss.server.config.dir=*) directory=${option#*=} ;; esac
  done
  present=$(cd "$directory" && cat "${RESTANTE_SERVER_CONFIG:-standalone-full.xml}")
elif ! present=$(sh "$cli" "$@" --commands="ls /system-property,ls $sources/data-source,ls $sources/jdbc-driver"); then
  echo "Nothing was changed. $present" >&2
  exit 1
fi
case $shared:$present in
*io.restante.own-broker*) shared=true ;;
true:*RestanteDS*)
  echo 'Nothing was changed, because the scripts were applied without --shared. Run "configure.sh undo" first.' >&2
  echo 'Before that, copy the settings of the config source "restante", which the undo removes.' >&2
  exit 1
  ;;
*[Rr]estante*) ;;
*)
  # A second undo must not give a shared server the defaults of WildFly.
  [ "$action" = apply ] || shared=true
  ;;
esac
if $shared; then
  scripts=$(echo "$scripts" | grep -v -e '^[4568]' -e '^75' -e '^90' -e '^70.*undo')
  if [ "$action" = apply ]; then
    scripts="08-shared.cli $scripts"
  else
    scripts="$scripts 08-shared-undo.cli"
  fi
fi

# Prints the commands of a script for this server.
commands_of() {
  case $shared:$1 in
  true:10-* | true:70-*)
    sed -e '/^# BEGIN not on a shared/,/^# END not on a shared/d' -e 's,/server=default/,/server=restante/,' "$1"
    ;;
  *) cat "$1" ;;
  esac
}

# Adds a module by its command in a script, or updates its jars. The arguments are the script, the module and the jars.
install_module() {
  module=$JBOSS_HOME/modules/$(echo "$2" | tr . /)/main
  if [ ! -e "$module/module.xml" ]; then
    grep -e "--name=$2 " "$1" >"$all"
    sh "$cli" --file="$all"
  fi
  shift 2
  for jar in "$@"; do
    if ! cmp -s "$jar" "$module/$jar"; then
      # A running server keeps the old file until it is restarted.
      cp "$jar" "$module/$jar.new"
      mv "$module/$jar.new" "$module/$jar"
    fi
  done
}

all=$(mktemp)
trap 'rm -f "$all"' EXIT
if [ "$action" = apply ]; then
  $shared || install_module 05-driver-module.cli org.mariadb.jdbc mariadb-java-client.jar
  install_module 05-driver-module.cli io.restante.driver restante-driver.jar mariadb-java-client.jar
  install_module 05-driver-module.cli io.restante.sorter restante-driver.jar
  install_module 07-adapter-module.cli io.restante.jms restante-adapter.jar qpid-jms-client.jar adapter/META-INF/ra.xml
  cmp -s adapter-module.xml "$module/module.xml" || cp adapter-module.xml "$module/module.xml"
  mkdir -p "$JBOSS_HOME/welcome-content"
  cp restante-unavailable.problem "$JBOSS_HOME/welcome-content/"
fi

# A replacement of Undertow that the administrator has made stays as it is. So does the only one of the server zip.
stock_module=$JBOSS_HOME/modules/system/layers/base/io/undertow/core/main
stock_undertow=$stock_module/undertow-core-2.3.23.Final.jar
undertow=$JBOSS_HOME/modules/io/undertow/core/main/module.xml
[ ! -e "$undertow.undone" ] || [ -e "$undertow" ] || mv "$undertow.undone" "$undertow"
if [ "$action" = apply ] && [ -e "$stock_undertow" ]; then
  if [ ! -e "$undertow" ] || cmp -s undertow-module.xml "$undertow"; then
    install_module 06-undertow-module.cli io.undertow.core undertow-core.jar
  fi
elif [ -e "$stock_module/module.xml" ] && cmp -s undertow-module.xml "$undertow"; then
  if [ $# -eq 0 ]; then
    sh "$cli" --file=06-undertow-module-undo.cli
  else
    # A running server opens the jar again at each reload. Without module.xml, its next start ignores the jar.
    mv "$undertow" "$undertow.undone"
  fi
fi

: >"$all"
if [ $# -eq 0 ]; then
  echo "embed-server --server-config=${RESTANTE_SERVER_CONFIG:-standalone-full.xml}" >"$all"
fi
for script in $scripts; do
  if [ "$script" = 10-driver-undo.cli ] && [ $# -gt 0 ]; then
    echo reload
  fi
  commands_of "$script"
done >>"$all"
# After a reload, the CLI would wait only six seconds for the server and its applications.
sh "$cli" --timeout=300000 "$@" --file="$all"
if $shared && [ "$action" = apply ]; then
  cat shared.txt
fi
if [ $# -eq 0 ]; then
  echo "configure.sh $action: done. You can start WildFly."
else
  echo "configure.sh $action: done. Restart WildFly now."
fi
