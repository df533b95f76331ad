# shellcheck shell=bash
# The settings of a node. This file reads the form of selaras.conf. The node's own classes judge the values, in
# check_settings and again when the server starts.

SETTING_PLACES=''       # a line "VARIABLE FILE, line N" for each variable that comes from the file

# Exports the settings of the node.
load_settings() {
  local file=${SELARAS_CONF:-$HOME_DIR/conf/selaras.conf}
  # a file that may exist is never taken for a missing one, since the defaults are those of an open node
  if [ -n "${SELARAS_CONF:-}" ] || [ -e "$file" ] || [ -L "$file" ] || { [ -d "${file%/*}" ] && [ ! -x "${file%/*}" ]; }; then
    read_settings "$file"
  fi
  export NODE_ID=${NODE_ID:-node-1} CLUSTER_NODES=${CLUSTER_NODES:-node-1=127.0.0.1:8001:9001}
  [ -n "${NODE_PORT:-}" ] || NODE_PORT=$(own_port)
  case ${LOG_FORMAT:-text} in text | json) ;; *) refuse LOG_FORMAT "log.format must be text or json: $LOG_FORMAT" ;; esac
  # without a locale, as under systemd, Java reads only ASCII from its environment
  if lacks_locale && ! is_ascii "$(env)"; then export LC_ALL=C.UTF-8; fi
}

# lacks_locale: whether none is set, or one that this machine does not have, as ssh brings it along
lacks_locale() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) return 0 ;; esac
  [ -n "$(locale 2>&1 >/dev/null)" ]
}

is_ascii() {
  local LC_ALL=C
  [[ $1 != *[$'\x80'-$'\xFF']* ]]
}

# check_settings: ends with the line and the cause if a value is wrong, or a file that it names
check_settings() {
  local option properties=()
  for option in ${JAVA_OPTS:-}; do
    case $option in -D*) properties+=("$option") ;; esac
  done
  (cd "$SERVER" && SETTING_PLACES=$SETTING_PLACES "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData \
    ${properties[@]+"${properties[@]}"} -cp "$WAR/WEB-INF/classes:$WAR/WEB-INF/lib/*:$LIBRARIES/*:runtime/*" \
    selaras.boot.SettingsCheck) || exit 1
}

# refuse VARIABLE CAUSE: ends with the place of the setting, if it comes from the file
refuse() {
  local place
  place=$(sed -n "s/^$1 //p" <<<"$SETTING_PLACES")
  fail "${place:+$place: }$2"
}

# read_settings FILE: exports the settings that the environment does not have. A line goes on in the next one if it
# ends with a backslash after a comma, a space or the equals sign.
read_settings() {
  local LC_ALL=C file=$1 text line number=0 first=0 joined=''
  if [ ! -r "$file" ] || [ -d "$file" ]; then fail "$file cannot be read"; fi
  # this succeeds only if it meets a zero byte
  if IFS= read -r -d '' text <"$file"; then fail "$file, line 1: the file is UTF-16 or UTF-32; save it as UTF-8"; fi
  text=${text//$'\r\n'/$'\n'} text=${text//$'\r'/$'\n'}
  while IFS= read -r line; do
    number=$((number + 1))
    trim "${line#$'\xEF\xBB\xBF'}"
    case $TRIMMED in ['#;!']*) continue ;; esac
    [ -n "$joined" ] || first=$number
    joined=$joined$TRIMMED
    case $joined in
      '') ;;
      *[,=[:space:]]\\) joined=${joined%\\} ;;
      *) read_line "$joined" "$file" $first && joined='' ;;
    esac
  done <<<"$text"$'\n'
}

# trim TEXT: sets TRIMMED to the text without spaces at its ends, also the non-breaking ones of a web page
trim() {
  local before='' other=$'\xC2\xA0'
  TRIMMED=$1
  while [ "$TRIMMED" != "$before" ]; do
    before=$TRIMMED
    TRIMMED=${TRIMMED#[[:space:]]} TRIMMED=${TRIMMED%[[:space:]]} TRIMMED=${TRIMMED#"$other"} TRIMMED=${TRIMMED%"$other"}
  done
}

read_line() { # LINE FILE NUMBER
  local form=$'^(export[[:space:]]+)?([A-Za-z][A-Za-z0-9._-]*)([[:space:]]|\xC2\xA0)*[=:](.*)$'
  local place="$2, line $3" name text variable
  [[ $1 =~ $form ]] || fail "$place: a setting is name=value"
  name=${BASH_REMATCH[2]} text=${BASH_REMATCH[4]}
  variable=$(tr 'a-z.-' 'A-Z__' <<<"$name")
  is_setting "$variable" || fail "$place: there is no setting $name"
  read_value "$variable" "$text" "$place: the value of $name"
  # other empty values stand for their defaults, but this one would open the node
  [ "$variable=$VALUE" != SECURITY_MODE= ] || fail "$place: $name has no value"
  local earlier_line=LINE_OF_$variable earlier_value=VALUE_OF_$variable
  if [ -n "${!earlier_line:-}" ]; then
    [ "${!earlier_value}" = "$VALUE" ] ||
      fail "$place: $name has another value in line ${!earlier_line}; keep one of the two lines"
    return
  fi
  printf -v "$earlier_line" %s "$3"
  printf -v "$earlier_value" %s "$VALUE"
  if is_in_environment "$variable"; then return; fi
  resolve_path "$variable" "$2" "$place: $name"
  export "$variable=$VALUE"
  SETTING_PLACES="$SETTING_PLACES$variable $place"$'\n'
}

# read_value VARIABLE TEXT SUBJECT: sets VALUE to the text without its quotes and its comment
read_value() {
  local quote comment='([[:space:]]+#.*)?$' form
  trim "$2"
  quote=${TRIMMED:0:1}
  case $TRIMMED in
    [\"\']*)
      form="^$quote([^$quote]*)$quote$comment"
      [[ $TRIMMED =~ $form ]] || form="^$quote(.*)$quote$comment"
      [[ $TRIMMED =~ $form ]] || fail "$3 begins with the quote $quote, but does not end with it"
      VALUE=${BASH_REMATCH[1]}
      [ "$quote" = '"' ] || keep_literal "$1"
      ;;
    $'\xE2\x80'[$'\x98\x99\x9C\x9D\x9E']*) fail "$3 begins with a typographic quote; use \" or '" ;;
    *)
      VALUE=${2%%[[:space:]]#*}
      case $1=${2#"$VALUE"} in
        *_PASSWORD=?#[![:space:]]*)
          fail "$3 has a # that may be a part of it or begin a comment; put the password in quotes" ;;
      esac
      trim "$VALUE"
      VALUE=$TRIMMED
      ;;
  esac
}

# keep_literal VARIABLE: escapes what MicroProfile Config would replace in VALUE
keep_literal() {
  # shellcheck disable=SC2001,SC2016
  is_of_launcher "$1" || VALUE=$(sed 's/\\[${}]/\\&/g; s/^\${/\\${/; s/\([^\\]\)\${/\1\\${/g' <<<"$VALUE")
}

# is_of_launcher VARIABLE: whether these scripts read it, and not the node
is_of_launcher() {
  case $1 in JAVA_OPTS | JAVA_HOME | LOG_FORMAT | SELARAS_DATA | REDIS_OWN_CONFIG_FILE | REDIS_OWN_PROGRAM) ;; *) return 1 ;; esac
}

is_setting() { # VARIABLE
  is_of_launcher "$1" || [[ $1 == OTEL_* ]] || has_default "$1" ''
}

# has_default VARIABLE PATTERN: whether the node has this key, with a default that begins with the pattern
has_default() {
  local file=$WAR/WEB-INF/classes/META-INF/microprofile-config.properties
  [ -n "${DEFAULTS:-}" ] || DEFAULTS=$(grep '^[a-z]' "$file" | tr 'a-z.' 'A-Z_')
  grep -q "^$1=$2" <<<"$DEFAULTS"
}

# is_in_environment VARIABLE: an empty variable counts only if the default is empty too. Otherwise it would replace the
# file's value by the default, such as security.mode=token by open.
is_in_environment() { [ -n "${!1:-}" ] || { [ -n "${!1+set}" ] && ! has_default "$1" .; }; }

# resolve_path VARIABLE FILE SUBJECT: makes VALUE absolute if it is a relative path. A file is looked for in the
# server's directory, in which the node runs, then beside FILE, and then in the directory above.
resolve_path() {
  local beside base
  case $VALUE in '' | /* | file:* | *://* | \$\{*) return 0 ;; esac
  case $1 in
    # a wrong guess would start the node without its state
    RAFT_DIR | PAGES_DIR) [ -d "${SERVER:-}/$VALUE" ] || fail "$3 must be an absolute path: $VALUE" ;;
    SELARAS_DATA) [ -d "$VALUE" ] || fail "$3 must be an absolute path: $VALUE" ;;
    *_FILE | *_TLS_KEY | *_TLS_CERTIFICATE | *_TLS_AUTHORITY | *_TLS_*STORE | *_PUBLICKEY_LOCATION)
      case $VALUE in \~/*) VALUE=${HOME:-}/${VALUE#*/} && return 0 ;; esac
      beside=$(cd "$(dirname "$2")" && pwd)
      for base in "${SERVER:-$beside}" "$beside" "${beside%/*}" "$beside"; do
        [ ! -e "$base/$VALUE" ] || break
      done
      VALUE=$base/$VALUE
      ;;
  esac
}

# own_port: the HTTP port of this node in cluster.nodes
own_port() {
  local nodes=,${CLUSTER_NODES//[[:space:]]/}, own form='^.+:([0-9]+):[0-9]+$'
  own=${nodes#*,"$NODE_ID"=}
  [ "$own" != "$nodes" ] || refuse NODE_ID "node.id is $NODE_ID, which is not one of cluster.nodes=$CLUSTER_NODES"
  own=${own%%,*}
  [[ $own =~ $form ]] || refuse CLUSTER_NODES "cluster.nodes must have $NODE_ID=host:httpPort:raftPort, not $NODE_ID=$own"
  say "${BASH_REMATCH[1]}"
}
