# shellcheck shell=sh
# Go collects garbage harder near GOMEMLIMIT, and does not know the container's limit. A value in spec.pod.env takes precedence.

. libs/members/scripts/container-limits.sh
limit=$(memory_limit_mib)
[ -z "$limit" ] || export GOMEMLIMIT="${GOMEMLIMIT:-$((limit * 4 / 5))MiB}"
