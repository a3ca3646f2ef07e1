# Part of configure.sh: installs the files in JBOSS_HOME. Unlike the scripts 05 to 07, it also updates them.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

stock_undertow=$JBOSS_HOME/modules/system/layers/base/io/undertow/core/main
undertow=$JBOSS_HOME/modules/io/undertow/core/main

install_modules() {
  for jar in mariadb-java-client restante-driver restante-adapter qpid-jms-client undertow-core; do
    [ -r $jar.jar ] || refuse "$PWD lacks $jar.jar." "Unpack the whole zip of the scripts, and run its configure.sh."
  done
  $shared || install_driver org.mariadb.jdbc mariadb-java-client.jar
  install_driver io.restante.driver restante-driver.jar mariadb-java-client.jar
  install_driver io.restante.sorter restante-driver.jar
  install_module io.restante.jms adapter-module.xml restante-adapter.jar qpid-jms-client.jar adapter/META-INF/ra.xml
  install_undertow
  changed=false
  install_file restante-unavailable.problem "$JBOSS_HOME/welcome-content/restante-unavailable.problem"
  report "the response while Restante is not deployed" $changed
}

# install_driver MODULE JAR...: a descriptor that exists stays, because the administrator may have written it.
install_driver() {
  descriptor=$JBOSS_HOME/modules/$(echo "$1" | tr . /)/main/module.xml
  name=$1
  shift
  if [ ! -s "$descriptor" ]; then
    descriptor=$work/module.xml
    cat >"$descriptor" <<END
<?xml version="1.0" encoding="UTF-8"?>
<module name="$name" xmlns="urn:jboss:module:1.1">
  <resources>
$(printf '    <resource-root path="%s"/>\n' "$@")
  </resources>
  <dependencies>
$(sed -n "s/.*--name=$name .*--dependencies=//p" 05-driver-module.cli | tr , '\n' | sed 's,.*,    <module name="&"/>,')
  </dependencies>
</module>
END
  fi
  install_module "$name" "$descriptor" "$@"
}

# install_module MODULE DESCRIPTOR FILE...: the descriptor is last, so that WildFly never sees half a module.
install_module() {
  name=$1 descriptor=$2 changed=false
  module=$JBOSS_HOME/modules/$(echo "$name" | tr . /)/main
  shift 2
  for file; do
    install_file "$file" "$module/$file"
  done
  install_file "$descriptor" "$module/module.xml"
  report "the module $name" $changed
}

# Because of the rename, a running server keeps the old file until it is restarted.
install_file() {
  if ! cmp -s "$1" "$2"; then
    mkdir -p "${2%/*}"
    cat "$1" >"$2.new"
    mv -f "$2.new" "$2"
    changed=true
  fi
}

install_undertow() {
  if [ -e "$undertow/module.xml" ] && ! cmp -s undertow-module.xml "$undertow/module.xml"; then
    echo "Your own module of Undertow stays as it is."
  elif [ -e "$stock_undertow/undertow-core-2.3.23.Final.jar" ]; then
    install_module io.undertow.core undertow-module.xml undertow-core.jar
    rm -f "$undertow/module.xml.undone"
    echo "Undertow 2.3.27 replaces 2.3.23, for all applications. It refuses malformed request heads."
  else
    restore_undertow
    echo "The server keeps its own Undertow. If it accepts malformed request heads, your proxy must refuse them."
  fi
}

# A replacement that the administrator has made stays as it is. So does the only Undertow of the server zip.
restore_undertow() {
  if [ -e "$stock_undertow/module.xml" ] && cmp -s undertow-module.xml "$undertow/module.xml"; then
    mv "$undertow/module.xml" "$undertow/module.xml.undone"
    report "WildFly's own Undertow" true
  fi
  # A running server opens the jar again at each reload. Without module.xml, its next start ignores the jar.
  if ! $connect && [ "$action" != modules ] && [ -e "$undertow/module.xml.undone" ]; then
    [ -e "$undertow/module.xml" ] || rm -r "$undertow"
  fi
}
