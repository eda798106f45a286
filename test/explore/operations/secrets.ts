import type { KubeObject } from '../../../libs/kube/object.ts';
import { forceRenewal, isPresentedBy } from '../../e2e/certificates.ts';
import { stageAt } from '../../e2e/stage.ts';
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
  /** The certificate that Quorate has issued is about to expire. Quorate must renew it, and the members must present the new one. */
  'age-certificate': {
    async run(run) {
      const { cluster, round, application } = run;
      const { type, reloadsCertificate } = cluster.engine;
      if (!cluster.secret(cluster.secretName('ca'))) return;
      if (!reloadsCertificate) round.callFor('restart');
      const isAlone = round.steps === 1;
      round.remedies.push(() => cluster.annotate('example.com/look', null));
      const serialNumber = await run.attempt(
        forceRenewal(stageAt(cluster.place), `${type.plural}.${type.group}`, cluster.name),
      );
      if (!isAlone) return;
      if (!serialNumber)
        return run.report([{ rule: 'operation-fails', evidence: 'the certificate is not renewed' }]);
      const isPresented = () =>
        isPresentedBy(
          cluster.members as unknown as KubeObject[],
          Number(application.binding['port']),
          serialNumber,
        );
      // The kubelet updates a mounted Secret within two minutes.
      if (reloadsCertificate === 'direct' && !(await run.until(isPresented, 240_000)))
        run.report([{ rule: 'operation-fails', evidence: 'a member still presents the former certificate' }]);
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
