#!/bin/sh
# Applies or undoes the scripts of this directory, in order. It reads and checks all before its first change. Each step
# can be repeated, so the same command completes an interrupted run.
# shellcheck source-path=SCRIPTDIR
set -eu

usage() {
  cat <<'END'
Usage: configure.sh COMMAND [OPTION...], with JBOSS_HOME set to the directory of WildFly

  apply     checks the server, installs the modules, and changes the configuration
  undo      restores the configuration and Undertow. The drivers and the resource adapter stay in JBOSS_HOME
  print     writes the commands of "apply" for jboss-cli.sh, and changes nothing
  modules   only installs or updates the modules in JBOSS_HOME, as each host of a managed domain needs

  --shared            keeps the settings of other applications, which is the default if the server has deployments.
                      The server stays shared until "undo"
  --no-micrometer     leaves out the Micrometer subsystem, or removes the one that "apply" has added.
                      Later runs keep this choice, until one has --micrometer
  --profile=P         the profile in a managed domain
  --server-group=G,H  all server groups that use this profile
  --only=S,T          lets "undo" undo only these optional scripts: 90-tls, 91-traces, 93-default-jms, 94-local-jms
  --connect           for a running server or domain. Further options go to jboss-cli.sh, such as --controller

Without --connect, the server must be stopped. The configuration is then standalone-full.xml, domain.xml, or the file
that RESTANTE_SERVER_CONFIG names. If WildFly has last run with another configuration, the script refuses to guess.
These variables add a step to "apply":

  RESTANTE_TLS_KEYSTORE=FILE   HTTPS with your certificate
  RESTANTE_OTLP_ENDPOINT=URL   traces
  RESTANTE_DEFAULT_JMS=true    Restante as the default for Jakarta Messaging
  RESTANTE_LOCAL_JMS=true      java:/ConnectionFactory for Restante. A new switch includes it, unless this is false
END
}

# Prints each argument as a line. The standard output stays free for the commands of "print".
note() {
  printf '%s\n' "$@" >&2
}

# refuse REASON [ADVICE...]
refuse() {
  printf 'Nothing was changed, because ' >&2
  note "$@"
  exit 1
}

refuse_usage() {
  note "Nothing was changed, because $1" 'Run "configure.sh --help" for the commands and options.'
  exit 2
}

# set_name OPTION VALUE. The names become parts of addresses, where other characters have a meaning.
set_name() {
  case $1:$2 in
  *: | *:[-,]* | *:*[!A-Za-z0-9._,\ -]* | --profile:*[,\ ]*)
    refuse_usage "$1 needs a name of letters, digits, dots, hyphens and underscores."
    ;;
  --profile:*)
    [ "${profile:-$2}" = "$2" ] || refuse_usage "one run can change only one profile."
    profile=$2
    ;;
  *)
    for group in $(echo "$2" | tr , ' '); do
      is_named "$group" || groups="${groups:+$groups }$group"
    done
    ;;
  esac
}

add_to_only() {
  for script in $(echo "${1:-none}" | sed 's/[^a-z0-9,-]/_/g; s/^,/none,/; s/,/ /g'); do
    case $script in
    90-tls | 91-traces | 93-default-jms | 94-local-jms) only="$only $script-undo.cli " ;;
    *) refuse_usage "--only takes 90-tls, 91-traces, 93-default-jms and 94-local-jms, as in --only=90-tls,91-traces." ;;
    esac
  done
}

is_named() {
  case " $groups " in *" $1 "*) ;; *) return 1 ;; esac
}

in_domain() {
  [ -n "$profile" ]
}

jboss_cli() {
  sh "$JBOSS_HOME/bin/jboss-cli.sh" --no-color-output --no-output-paging "$@"
}

if [ $# -eq 0 ]; then
  usage >&2
  exit 2
fi

# Takes the arguments of this script. Those for jboss-cli.sh remain.
action='' shared=false micrometer_option='' profile='' groups='' only='' connect=false awaits_name=''
for argument; do
  shift
  if [ -n "$awaits_name" ]; then
    set_name "$awaits_name" "$argument"
    awaits_name=
    continue
  fi
  case $argument in
  help | --help | -h)
    usage
    exit
    ;;
  apply | undo | print | modules)
    [ -z "$action" ] || refuse_usage "$action and $argument are two commands."
    action=$argument
    ;;
  --shared) shared=true ;;
  --micrometer | --no-micrometer)
    [ "${micrometer_option:-$argument}" = "$argument" ] || refuse_usage "--micrometer contradicts --no-micrometer."
    micrometer_option=$argument
    ;;
  --profile | --server-group | --server-groups) awaits_name=$argument ;;
  --profile=* | --server-group=* | --server-groups=*) set_name "${argument%%=*}" "${argument#*=}" ;;
  --only) add_to_only '' ;;
  --only=*) add_to_only "${argument#*=}" ;;
  --connect | -c) connect=true ;;
  *) set -- "$@" "$argument" ;;
  esac
done
[ -z "$awaits_name" ] || set_name "$awaits_name" ''
[ -n "$action" ] || refuse_usage "the command must be apply, undo, print or modules."
if $connect; then
  set -- --connect "$@"
elif [ $# -gt 0 ]; then
  refuse_usage "${1%%=*} is unknown. The options are --shared, --[no-]micrometer, --profile, --server-group,
--only and --connect. Those of jboss-cli.sh need --connect."
fi
[ -z "$only" ] || [ "$action" = undo ] || refuse_usage '--only is an option of "undo".'
if [ "$action" = modules ] && [ -n "$*$micrometer_option$profile$groups" ]; then
  refuse_usage '"modules" changes only the files in JBOSS_HOME. Its only option is --shared.'
fi
[ "${profile:+set}" = "${groups:+set}" ] || refuse_usage "a managed domain needs both --profile and --server-group."
[ -f "${JBOSS_HOME-}/bin/jboss-cli.sh" ] || refuse_usage "JBOSS_HOME is not set to the directory of WildFly."

unset CDPATH
JBOSS_HOME=$(cd "$JBOSS_HOME" && pwd)
export JBOSS_HOME
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'note "configure.sh $action was interrupted. Repeat the command to complete it."; exit 1' HUP INT TERM

. ./configure-read.sh
. ./configure-target.sh
. ./configure-check.sh
. ./configure-plan.sh
. ./configure-modules.sh
. ./configure-run.sh

[ "$action" = undo ] || check_distribution
if [ "$action" = modules ]; then
  install_modules
  echo "configure.sh modules: done. Running servers load the modules at their next start."
  exit
fi

read_configuration "$@"
check_intended_server
check_target
choose_mode
[ -z "$only" ] || $installed || refuse "the scripts were not applied to $target."
[ "$action" = undo ] || check_resources
choose_micrometer
choose_identifier
choose_scripts

if [ "$action" = print ]; then
  print_commands
  exit
fi

check_changeable
echo "configure.sh $action: $target"
if [ "$action" = apply ]; then
  install_modules
elif [ -z "$only" ]; then
  restore_undertow
fi
run_scripts "$@"
if $shared && [ "$action" = apply ]; then
  cat shared.txt
elif in_domain && [ "$action" = apply ]; then
  echo "The transaction node identifier is HOST:SERVER. If this has more than 23 bytes, set jboss.tx.node.id."
fi

if in_domain && [ "$action" = apply ]; then
  next='Run "configure.sh modules" on each other host. Then start or restart the servers.'
elif in_domain; then
  next="You can start the servers."
elif $connect; then
  next="Restart WildFly now."
else
  next="You can start WildFly with --server-config=$configuration."
fi
echo "configure.sh $action: done. $next"
