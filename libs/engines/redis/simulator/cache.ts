/** The process of a cache starts empty, whatever its pod had before. */
export const isWithoutAof = ({ command }: { command: string[] }): boolean =>
  !command.includes('--appendonly');
