# shellcheck shell=sh
# Exits if the member $name is a voter and $data_dir is missing: a voter that has lost its votes could elect a second leader.

if [ ! -e "$data_dir" ]; then
  case $SETTINGS in *'# voters'*" $name "*)
    echo "the volume of $name is empty. It has voted, and has forgotten for what, so it does not begin." \
      "If its data is permanently lost, delete its PVC and its pod to replace the member." >&2
    exit 1 ;;
  esac
fi
