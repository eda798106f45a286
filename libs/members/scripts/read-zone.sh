# shellcheck shell=sh
# Sets $zone, which is empty if the node has none. Quorate fills the file; without Quorate the member starts after a minute.

# shellcheck disable=SC2034 # the loop only counts
for second in $(seq 60); do [ -s /quorate/zone ] || sleep 1; done
zone=$(cat /quorate/zone)
[ "$zone" != none ] || zone=
