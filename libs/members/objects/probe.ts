/**
 * A readiness probe that runs a shell command. Each run costs about 20 ms of CPU in the container runtime alone, so it runs seldom. A
 * command that fails is repeated for 5 s within the same run: one failure does not count, and a starting member is seen soon.
 */
export const readinessBy = (command: string, shell: 'sh' | 'bash' = 'sh'): object => ({
  exec: {
    command: [
      shell,
      '-c',
      `for turn in 1 2 3 4 5 6; do [ $turn = 1 ] || sleep 1; (${command}) && exit 0; done; exit 1`,
    ],
  },
  periodSeconds: 10,
  // On a busy node it takes seconds to start a program.
  timeoutSeconds: 15,
  failureThreshold: 1,
});
