import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { z } from 'zod';
import { processOf } from '../../e2e/bench/node.ts';
import { choice, hit } from '../run/members.ts';
import { onlyCluster, type Scene, subjectOf } from '../run/scene.ts';
import { action } from '../vocabulary.ts';

const run = promisify(execFile);

/** Smaller than a member's existing WAL, and than the WAL that a starting member allocates. */
const memberBytes = 16 * 1024;
const newcomerBytes = 8 * 1024 * 1024;

/** Sets the maximum file size for the process and its future children (setrlimit(2), RLIMIT_FSIZE). */
const limitFiles = (pid: number, limit: number | 'unlimited') =>
  run('prlimit', ['--pid', String(pid), `--fsize=${limit}:`]);

const limitNode = ({ lane }: Scene, limit: number | 'unlimited') =>
  limitFiles(lane.stack.process('sandbox').pid ?? 0, limit);

/**
 * Simulates full disks until `freeDisk`, with a file size limit on the members and on anything that starts on the node.
 * etcd fails on its next write and on restart. Mounting a small disk would need root.
 */
export const fillDisk = action(
  z.strictObject({ name: z.string().default(onlyCluster), which: choice }),
  async (scene, { name, which }) => {
    const { cluster } = subjectOf(scene, name);
    await limitNode(scene, newcomerBytes);
    scene.afterwards(async () => void (await limitNode(scene, 'unlimited')));
    await hit(scene, name, which, (pod) => limitFiles(processOf(cluster.pod(pod)), memberBytes));
  },
);

/** Ends `fillDisk`. */
export const freeDisk = action(
  z.strictObject({}),
  async (scene) => void (await limitNode(scene, 'unlimited')),
);
