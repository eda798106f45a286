/** Command lines of `quorate`. The operation fills in the words in capitals, and gives the resource as standard input. */
export const commandLines = {
  changing: [
    'switchover KEY MEMBER --yes --no-wait',
    'restart KEY --yes --no-wait',
    'stop KEY --yes --no-wait',
    'start KEY --yes --no-wait',
    'maintenance KEY --for 1m --yes --no-wait',
    'replace MEMBER --yes',
    // The cluster follows no source, so these must do no harm.
    'promote KEY --yes --no-wait',
    'demote KEY --yes --no-wait',
  ],
  reading: [
    'status KEY',
    'events KEY --verbose',
    'why condition/Available KEY',
    'why pod/MEMBER',
    'incidents KEY --last --markdown',
    'usage',
    'workers',
    'secure KEY',
    'plan --file -',
    'plan --delete KEY',
    'recover KEY',
    'shell KEY -- --version',
    'logs KEY',
    'report KEY --file -',
    'replay KEY',
  ],
};

/** These are drawn whether or not the engine and its state allow them. Any other line must succeed, unless the round hinders it. */
export const mayRefuse = (line: string): boolean =>
  commandLines.changing.includes(line) || /^(plan|secure|recover|shell|why pod)\b/.test(line);

const noCluster = 'It prints text, and reaches no cluster';

/** The commands that have neither a line above nor an operation of their name. */
export const excusedCommands: Record<string, string> = {
  up: 'It starts another Quorate',
  ui: 'It needs a browser. test/console has one',
  pause: 'It only sets spec.paused, which is drawn as an edit',
  resume: 'It only removes spec.paused, which is drawn as an edit',
  new: noCluster,
  crd: noCluster,
  completion: noCluster,
  convert: "It reads another operator's resources, and changes nothing",
};
