# Part of configure.sh: refuses a configuration that is probably not the one of the user's server. A distribution has
# many configurations, and the scripts would succeed on each unused one.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

check_intended_server() {
  if $connect; then
    check_same_home
  elif [ -n "${RESTANTE_SERVER_CONFIG-}" ]; then
    return 0
  elif in_domain; then
    check_domain_controller
    check_last_started "$(last_started "$directory"/domain_xml_history/*.boot.xml)"
  else
    check_standalone
  fi
}

# The modules would go to one WildFly, and the configuration to another. A server on another machine is not checked.
# shellcheck disable=SC3013 # -ef is in POSIX since 2024, and in dash and bash.
check_same_home() {
  home=$(home_of_server)
  if [ -n "$home" ] && ! [ "$home" -ef "$JBOSS_HOME" ] &&
    [ -n "$(processes_with org.jboss.as.standalone -Djboss.home.dir= "$home")" ]; then
    refuse "the server that has answered runs in $home, but JBOSS_HOME is $JBOSS_HOME." \
      "Correct JBOSS_HOME, or name the management port of your server, as in --controller=localhost:10090."
  fi
}

check_standalone() {
  set -- "$directory"/standalone_xml_history/*.boot.xml
  # A user who names a directory of a standalone server does not mean the domain.
  if [ -z "$(java_property jboss.server.base.dir '')$(java_property jboss.server.config.dir '')" ]; then
    [ -z "$(java_property jboss.domain.base.dir '')$(java_property jboss.domain.config.dir '')" ] ||
      refuse_standalone "JAVA_OPTS names the directory of a managed domain."
    [ -z "$(processes_with org.jboss.as.host-controller -Djboss.home.dir= "$JBOSS_HOME")" ] ||
      refuse_standalone "a managed domain runs in $JBOSS_HOME."
    [ -n "$(last_started "$@")" ] || check_default_base
    set -- "$@" "$JBOSS_HOME"/domain/configuration/host_xml_history/*.boot.xml
  fi
  last=$(last_started "$@")
  case $last in
  */host_xml_history/*) refuse_standalone "the WildFly in $JBOSS_HOME has last run as a managed domain." ;;
  *) check_last_started "$last" ;;
  esac
}

check_default_base() {
  if [ -n "$(processes_with org.jboss.as.standalone -Djboss.home.dir= "$JBOSS_HOME")" ] &&
    [ -z "$(processes_with org.jboss.as.standalone -Djboss.server.base.dir= "$base")" ]; then
    refuse "the server that runs in $JBOSS_HOME does not use $base." \
      "Add --connect, or name the base directory, as in JAVA_OPTS=-Djboss.server.base.dir=DIRECTORY."
  fi
}

refuse_standalone() {
  refuse "$1" "For the domain, add --profile and --server-group, and --connect while it runs." \
    "For a standalone server, set RESTANTE_SERVER_CONFIG=$configuration."
}

# Each other host has a domain.xml too, and ignores it.
check_domain_controller() {
  last=$(last_started "$directory"/host_xml_history/*.boot.xml)
  if [ -n "$last" ] && LC_ALL=C awk -f outline.awk <"$last" | grep -qx /host/domain-controller/remote; then
    refuse "this host is not the domain controller." "Run the command on the domain controller."
  fi
}

# check_last_started BOOT_FILE
check_last_started() {
  name=$(basename "$1" .boot.xml).xml
  [ -z "$1" ] || [ "$name" = "$configuration" ] ||
    refuse "WildFly has last run with $name, and not with $configuration." \
      "Set RESTANTE_SERVER_CONFIG to the configuration of your server."
}

# last_started BOOT_FILE...: prints the newest of the copies that WildFly makes of its configuration at each start. A
# copy keeps the modification time of its original, so the time of its inode counts. A server without messaging cannot
# run Restante, so its user must change to another configuration anyway.
last_started() {
  # shellcheck disable=SC2012 # find cannot sort.
  ls -dtc "$@" 2>/dev/null | while IFS= read -r file; do
    if grep -qs -e urn:jboss:domain:messaging-activemq -e '<domain-controller' "$file"; then
      echo "$file"
      break
    fi
  done
}
