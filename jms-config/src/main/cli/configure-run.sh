# Part of configure.sh: runs the scripts in one start of jboss-cli.sh, and prints a line for each.
# shellcheck shell=sh disable=SC2034,SC2154 # The parts share the variables of configure.sh.

run_scripts() {
  {
    if ! $connect && in_domain; then
      echo "embed-host-controller --domain-config=$configuration"
    elif ! $connect; then
      echo "embed-server --server-config=$configuration"
    fi
    for script in $scripts; do
      echo "echo BEGIN ${script%.cli}"
      if [ "$script" = 10-driver-undo.cli ] && $connect && $installed && ! in_domain; then
        echo reload
      fi
      commands_of "$script"
      printf '\necho END\n'
    done
  } >"$work/all.cli"
  # After a reload, the CLI would wait only six seconds for the server and its applications.
  case " $* " in *" --timeout="*) ;; *) set -- --timeout=300000 "$@" ;; esac
  { jboss_cli "$@" --file="$work/all.cli" && echo COMPLETE; } | report_steps
}

# Replaces the successful responses of the CLI by a line for each step. All other output passes.
report_steps() {
  step='' changed=false
  while IFS= read -r line; do
    case $line in
    COMPLETE) return ;;
    'BEGIN '*) step=${line#BEGIN } changed=false ;;
    END) report "$step: $(subject_of "$step")" $changed ;;
    '{"outcome"'*'"success"}' | 'The batch executed successfully'*) changed=true ;;
    '{') read_response ;;
    '' | process-state:* | '"The location / has'*) ;;
    *) printf '%s\n' "$line" ;;
    esac
  done
  note "configure.sh $action: failed${step:+ at $step. The steps before it are done}." \
    "Remove the cause, and repeat the command to complete it."
  return 1
}

# Reads the rest of a response of several lines, and prints it unless it is a success.
read_response() {
  {
    echo '{'
    while [ "$line" != '}' ] && IFS= read -r line; do
      printf '%s\n' "$line"
    done
  } >"$work/response"
  if grep -q '^    "outcome".*"success"' "$work/response"; then
    changed=true
  else
    cat "$work/response"
  fi
}

# report STEP CHANGED
report() {
  if $2; then
    echo "  done       $1"
  else
    echo "  unchanged  $1"
  fi
}

subject_of() {
  case $1 in
  08-no-micrometer-undo) echo "the choice to add no Micrometer subsystem" ;;
  08-no-micrometer) echo "no Micrometer subsystem of the scripts. The metrics are at /restante/v1/metrics" ;;
  08-shared*) echo "Restante's broker, subsystems and log filters" ;;
  10-driver*) echo "JDBC drivers" ;;
  20-datasource*) echo "RestanteDS, its commits beside XA, and RestanteOwnDS" ;;
  30-config-source*) echo "the config source for Restante's settings" ;;
  35-threads*) echo "Restante's threads and bean instances" ;;
  40-http*) echo "limits of the listeners, remote EJB and the welcome page" ;;
  50-transactions*) echo "node identifier and transaction timeout" ;;
  60-observability*) echo "subsystems and statistics" ;;
  70-messaging*) echo "Restante's queues in Artemis" ;;
  72-adapter*) echo "the resource adapter and its connection factories" ;;
  75-cluster* | 85-format-1) echo "removal of resources of format 1" ;;
  80-logging*) echo "log levels, filters and the size of server.log" ;;
  90-tls*) echo "the certificate for HTTPS" ;;
  91-traces*) echo "OpenTelemetry" ;;
  93-default-jms*) echo "the default for Jakarta Messaging" ;;
  94-local-jms*) echo "java:/ConnectionFactory" ;;
  *) echo "your own script" ;;
  esac
}
