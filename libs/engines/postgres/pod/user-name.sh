# shellcheck shell=sh
# initdb and single-user mode need a name for their uid. As the image's entrypoint does, nss_wrapper gives one to any runAsUser.
if ! id -un >/dev/null 2>&1; then
  echo "postgres:x:$(id -u):$(id -g)::$HOME:/bin/false" >nss-passwd
  echo "postgres:x:$(id -g):" >nss-group
  for wrapper in /usr/lib/libnss_wrapper.so /usr/lib/*/libnss_wrapper.so; do
    # shellcheck disable=SC2086 # these paths have no spaces
    [ ! -e "$wrapper" ] || export LD_PRELOAD=$wrapper NSS_WRAPPER_PASSWD=$HOME/nss-passwd NSS_WRAPPER_GROUP=$HOME/nss-group
  done
fi
