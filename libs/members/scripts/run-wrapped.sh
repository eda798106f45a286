# shellcheck shell=sh
# Ends a wrapper: runs the program of the same name that comes next on the PATH, with the present arguments.

IFS=:
for folder in $PATH; do
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  [ ! -x "$folder/${0##*/}" ] || [ "$folder/${0##*/}" -ef "$0" ] || exec "$folder/${0##*/}" "$@"
done
echo "${0##*/}: not found" >&2
exit 127
