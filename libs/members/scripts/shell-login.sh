# shellcheck shell=sh
# Precedes each engine's shell.sh. The first argument is the directory to which `quorate shell` has sent the login.

DB_DIR=$1
shift
trap 'rm -rf "$DB_DIR"' EXIT
trap exit HUP TERM
# Ctrl-C is for the client.
trap : INT
umask 077
# shellcheck disable=SC1091 # written at run time
. "$DB_DIR/login"
rm "$DB_DIR/login"
DB_CA=
# shellcheck disable=SC2034 # read by the engine's script
[ -z "$DB_CA_TEXT" ] || { DB_CA=$DB_DIR/ca.crt && printf '%s\n' "$DB_CA_TEXT" >"$DB_CA"; }
