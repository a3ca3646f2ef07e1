# shellcheck shell=sh
# The common part of the scripts in bin. It needs the variable home, and sets the variable java.
: "${home:?}"

fail() {
  printf '%s: %s\n' "${0##*/}" "$1" >&2
  exit 1
}

case $home in
*:*) fail "Java cannot use the directory $home, because its path has a colon. Move it." ;;
esac

if [ -n "${JAVA_HOME-}" ]; then
  java=$JAVA_HOME/bin/java
  [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, but $java is missing. Set it to a Java 25 or newer, or unset it."
else
  java=$(command -v java) ||
    fail "Found no Java. Install Java 25 or newer (on Debian 13: openjdk-25-jre-headless), or set JAVA_HOME."
fi

release=$("$java" -Xmx16m -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9][0-9]*\).*/\2/p')
[ -n "$release" ] || fail "$java does not start. See the output of: $java -version"
[ "$release" -ge 25 ] || fail "$java is Java $release. Install Java 25 or newer, or set JAVA_HOME."

# Without a locale, as under systemd, Java would read only ASCII from paths, arguments and variables.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
C | POSIX) if [ "$(uname)" = Darwin ]; then export LC_ALL=en_US.UTF-8; else export LC_ALL=C.UTF-8; fi ;;
esac

# Some tools do not restore the modes of files when they unpack a zip. Only the owner can repair this.
for program in "$home"/bin/* "$home"/mariadb/bin/* "$home"/wildfly/bin/*.sh; do
  [ -x "$program" ] || chmod a+x "$program" 2> /dev/null || true
done
