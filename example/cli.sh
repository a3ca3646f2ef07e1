#!/bin/sh
# Runs a command of WildFly's CLI on the server of ./mvnw -Prun.
#
#   cli.sh COMMAND [DATA_DIRECTORY]
set -eu

command=${1:?Give the command as one argument}
run=${2:-.restante}/run.json

if [ ! -e "$run" ]; then
  echo "Restante does not run on ${2:-.restante}. Start it with ./mvnw -Prun first." >&2
  exit 1
fi

value() { sed -n "s/.*\"$1\": *\"\([^\"]*\)\".*/\1/p" "$run"; }

controller=$(value consoleUrl | sed 's#http://##; s#/.*##')
# After a reload, the CLI would wait only six seconds for the server.
exec "$(value wildflyHome)/bin/jboss-cli.sh" --connect --timeout=60000 --controller="$controller" --command="$command"
