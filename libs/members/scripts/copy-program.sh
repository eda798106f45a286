#!/bin/sh
# Copies the program $1 and its shared libraries into the directory $2. Scripts are skipped: Quorate's image cannot run them.
# A missing program is reported by the container that needs it.

set -eu
IFS=:
for folder in '' $PATH; do
  program=$folder/$1
  if [ ! -f "$program" ] || [ "$(head -c 2 "$program")" = '#!' ]; then continue; fi
  cp -L "$program" "$2"
  { ldd "$program" || for loader in /lib*/ld-*.so*; do "$loader" --list "$program" || :; done; } |
    grep -o '/[^ ]*' | while read -r library; do cp -L "$library" "$2"; done
  break
done
