# Part of configure.sh: prints the path of each element of a configuration of WildFly, one in a line, such as
#   /server/profile/subsystem=undertow/server=default-server
# These appear as children: the profile of a server group, the profiles that a profile includes, the node identifier,
# and the JNDI names of a connection factory.

BEGIN { RS = "<" }

function attribute(key,    rest) {
  if (!match($0, " " key " *= *[\"']")) return ""
  rest = substr($0, RSTART + RLENGTH)
  return substr(rest, 1, index(rest, substr($0, RSTART + RLENGTH - 1, 1)) - 1)
}

function name_of(tag,    name) {
  if (tag == "datasource") return attribute("pool-name")
  if (tag == "socket-binding-group") return attribute("ref")
  if (tag != "subsystem") return attribute("name")
  name = attribute("xmlns")
  sub(/^urn:(jboss:domain|wildfly):/, "", name)
  sub(/:.*/, "", name)
  return name
}

# Comments and CDATA may contain tags.
!skip_to && /^!--/ { skip_to = "-->" }
!skip_to && /^!\[CDATA/ { skip_to = "]]>" }
skip_to { if (index($0, skip_to)) skip_to = ""; next }

NR == 1 || /^[?!]/ { next }
/^\// { depth--; next }

{
  gsub(/[\t\r\n]/, " ")
  tag = $1
  sub(/[\/>].*/, "", tag)
  name = depth ? name_of(tag) : ""
  path = parents[depth + 0] "/" tag (name == "" ? "" : "=" name)
  print path
  if (tag == "server-group") print path "/profile=" attribute("profile")
  if (tag == "core-environment") print path "/node-identifier=" attribute("node-identifier")
  if (tag == "connection-factory")
    for (i = split(attribute("entries"), entries, " "); i; i--) print path "/entry=" entries[i]
  if (tag == "profile")
    for (i = split(attribute("includes"), included, " "); i; i--) print path "/includes=" included[i]
  if ($0 !~ /\/> *$/) parents[++depth] = path
}
