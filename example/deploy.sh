#!/bin/sh
# Deploys an archive on the server of ./mvnw -Prun, and waits for the result.
#
#   deploy.sh ARCHIVE [DATA_DIRECTORY]
set -eu

archive=${1:?Name the archive}
data=${2:-.restante}
target=$data/wildfly/deployments/$(basename "$archive")
if [ ! -e "$data/run.json" ]; then
  echo "Restante does not run on $data. Start it with ./mvnw -Prun first." >&2
  exit 1
fi

# The server looks at this directory every five seconds, and answers each dodeploy with another marker.
cp "$archive" "$target.part"
mv "$target.part" "$target"
touch "$target.dodeploy"
seconds=0
while [ -e "$target.dodeploy" ] || [ -e "$target.isdeploying" ]; do
  seconds=$((seconds + 1))
  if [ "$seconds" -gt 120 ]; then
    echo "The server has not deployed $archive in two minutes. Its log is $data/wildfly/log/server.log" >&2
    exit 1
  fi
  sleep 1
done
if [ -e "$target.failed" ]; then
  printf '%s is not deployed:\n%s\n' "$(basename "$archive")" "$(cat "$target.failed")" >&2
  exit 1
fi
echo "$(basename "$archive") is deployed."
