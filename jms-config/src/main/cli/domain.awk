# Part of configure.sh: rewrites the commands for a standalone server for a managed domain. Subsystems belong to the
# profile, and system properties to each server group. The variables are profile, groups and sockets.

function print_for_each_group(commands,    count, names, i, copy) {
  count = split(groups, names, " ")
  for (i = 1; i <= count; i++) {
    copy = commands
    gsub(/\/system-property=/, "/server-group=" names[i] "&", copy)
    print copy
  }
}

/^ *#/ { print; next }

{
  sub(/\/subsystem=/, "/profile=" profile "&")
  sub(/\/socket-binding-group=standard-sockets/, "/socket-binding-group=" sockets)
}

# Each group has its own answer to a condition about a property.
/^if .* of \/system-property=/, /^end-if/ {
  block = block (block == "" ? "" : "\n") $0
  if ($0 ~ /^end-if/) {
    print_for_each_group(block)
    block = ""
  }
  next
}

/\/system-property=/ { print_for_each_group($0); next }

{ print }
