/**
 * Lines of the shell script that starts a member: they wait until DNS knows the member's own host, which is there soon after its pod.
 * Some databases look for themselves among the members when they start, and never again. `host` is a word of the shell.
 */
export const untilNamed = (host: string): string => `trap 'exit 143' TERM
while command -v getent >/dev/null && ! getent hosts ${host} >/dev/null; do
  [ -n "\${told-}" ] || echo "waiting until DNS knows" ${host} >&2
  told=yes
  sleep 0.5
done`;
