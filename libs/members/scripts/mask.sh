#!/bin/sh
# What the scripts that mask a staging copy share.

# The user's script. The client would roll back a transaction that it leaves open, and still succeed.
mask_script() {
  printf %s "$MASK" | base64 -d
  printf '\n;\nCOMMIT;\n'
}

# Runs a client. Its output, and what its errors quote, may be unmasked data, so neither reaches a log or a status.
quietly() {
  errors=$("$@" 2>&1 >/dev/null) && return
  printf '%s\n' "$errors" | grep -i -E '^(psql:.*(error|fatal)|ERROR )' | tail -n 1 | sed "s/[\"'].*/.../" | tee /dev/termination-log
  exit 1
}
