import type { Operation } from './operation.ts';

/** Long enough for the kubelet to update the mounted Secret, and for the members to load it. */
const lastValidityMs = 80_000;

export const secrets: Record<string, Operation> = {
  /** `own-…` is a Secret of the user. Any other name is the ending of one of Quorate's. */
  'delete-secret': {
    requires: 'name',
    async run(run, { name = '' }) {
      const { cluster, round } = run;
      const secret = cluster.secret(name.startsWith('own-') ? name : cluster.secretName(name));
      if (!secret) return;
      const { kubectl } = cluster.place;
      const { uid: _, ...metadata } = secret.metadata;
      // Quorate can make these two again. For the others, the manual says to restore a copy.
      if (name !== 'app' && name !== 'tls')
        round.remedies.push(() =>
          run.attempt(
            kubectl.feed('create', { ...secret, metadata: { ...metadata, resourceVersion: undefined } }),
          ),
        );
      round.isObstructed = true;
      // Some servers load a new certificate only at their start.
      if (/tls|ca/.test(name)) round.callFor('restart');
      round.undisturbed = undefined;
      await kubectl.run('delete', 'secret', metadata.name, '--ignore-not-found');
    },
  },
  'renew-secret': {
    requires: 'name',
    async run({ surroundings, round }, { name = '' }) {
      round.callFor('restart');
      if (name === 'own-tls') return surroundings.issueCertificate();
      round.undisturbed = undefined;
      return surroundings.setPassword(name);
    },
  },
  'damage-certificate': {
    run({ surroundings, round }) {
      round.isObstructed = true;
      round.callFor('restart');
      round.remedies.push(() => surroundings.issueCertificate());
      return surroundings.setSecret('own-tls', { 'tls.crt': 'to do' });
    },
  },
  'expire-certificate': {
    async run(run) {
      const { surroundings, round } = run;
      round.stopWrites();
      round.callFor('restart');
      round.undisturbed = undefined;
      round.remedies.push(() => surroundings.issueCertificate());
      await surroundings.issueCertificate(lastValidityMs);
      await run.sleep(lastValidityMs);
    },
  },
};
