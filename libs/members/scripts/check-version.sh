# shellcheck shell=sh disable=SC2154
# Ends the container before it touches the data, unless server_version prints a version of the series of $MEMBER_VERSION.
# A series has $series_parts numbers. A version with a suffix is a tag, which need not name the server's version.

case $MEMBER_VERSION in *[!0-9.]*) ;; *)
  real_version=$(server_version 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | head -n 1)
  if [ "$(echo "$real_version." | cut -d . -f "1-$series_parts")" != "$(echo "$MEMBER_VERSION" | cut -d . -f "1-$series_parts")" ]; then
    echo "wrong server version: the image has ${real_version:-no such server}, and the member needs $MEMBER_VERSION" >&2
    exit 78
  fi
  ;;
esac
