# shellcheck shell=bash
# The class archive. Archived classes halve the processor time of a start. The archive also has linked classes and
# their profiles (JEP 483, 514, 515), so a node is quick from its first calls on. See recording.sh for how it is created.

# Sets CLASS_ARCHIVE, the file for this class path and this JDK, and CLASS_ARCHIVE_OPTIONS, which use it if it is intact.
choose_class_archive() {
  local key name is_intact=''
  if [ -n "${RECORDED_ARCHIVE:-}" ]; then
    CLASS_ARCHIVE=$RECORDED_ARCHIVE
    CLASS_ARCHIVE_OPTIONS=("@$HERE/recording.options" "-XX:AOTCacheOutput=$RECORDED_ARCHIVE")
    return
  fi
  key=$({
    cat "${JAVA%/bin/java}/release" 2>/dev/null || "$JAVA" --version
    class_path
  } | cksum | tr -dc 0-9)
  name=$LIBRARIES-$key.jsa CLASS_ARCHIVE=$SERVER/$name
  if has_intact_archive; then
    is_intact=yes
  elif [ ! -w "$SERVER" ]; then
    CLASS_ARCHIVE=$DATA/$name
    if has_intact_archive; then is_intact=yes; fi
  fi
  if [ -z "$is_intact" ]; then
    CLASS_ARCHIVE_OPTIONS=(-Xshare:auto)
  else
    CLASS_ARCHIVE_OPTIONS=("-XX:AOTCache=$CLASS_ARCHIVE" "@$HERE/archive.options")
  fi
}

# The JVM maps the archive without verifying it, and would crash or run changed code. One that doesn't match its
# checksum is removed, so that it is recorded again.
has_intact_archive() {
  [ -e "$CLASS_ARCHIVE" ] || return 1
  if grep -qsxF "$(cksum <"$CLASS_ARCHIVE" || say unreadable)" "$CLASS_ARCHIVE.sum"; then return 0; fi
  log WARNING selaras.archive "$CLASS_ARCHIVE has no matching checksum, so the node starts without it" >&2
  rm -rf "$CLASS_ARCHIVE" 2>/dev/null || true
  return 1
}
