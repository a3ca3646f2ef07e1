#!/bin/sh
# Galera's state transfer between two servers of one machine. It copies the files, so it needs no listener.
# MariaDB calls it on both servers, and reads its output. The address is the data directory of the joiner.
set -eu

while [ $# -gt 0 ]; do
  case $1 in
    --role) role=$2 ;;
    --datadir) data=$2 ;;
    --address) joiner=$2 ;;
    --gtid) state=$2 ;;
    --bypass) incremental=yes ;;
  esac
  shift
done

# Waits for up to five minutes until the file has a position of the cluster.
await_position() {
  tries=3000
  until grep -qs : "$1"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || exit 1
    kill -0 "$PPID"
    sleep 0.1
  done
}

if [ "$role" = joiner ]; then
  rm -f "$data/transferred"
  echo "ready $data"
  await_position "$data/transferred"
  cat "$data/transferred"
  exit
fi

if [ -z "${incremental-}" ]; then
  rm -f "$data/tables_flushed"
  echo "flush tables"
  await_position "$data/tables_flushed"
  state=$(cat "$data/tables_flushed")
  (cd "$data" && cp -R ibdata1 ib_logfile0 aria_log* ./*/ "$joiner")
  echo "continue"
fi
echo "$state" > "$joiner/transferred.new"
mv "$joiner/transferred.new" "$joiner/transferred"
echo "done $state"
