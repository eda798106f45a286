import { version } from '../../service/version.ts';

/** How Quorate is installed, as far as the objects of a cluster depend on it. */
export interface Installation {
  /** The namespace of Quorate's pods. Absent if it runs outside Kubernetes. */
  namespace?: string;
  /** The DNS domain of the Kubernetes cluster. */
  clusterDomain: string;
  /** Who may read the members' metrics by default, as `from` in a NetworkPolicy. */
  scrapers?: object[];
  /** Quorate's image. Earlier releases did not record it. */
  image?: string;
}

export function ownInstallation(): Installation {
  const {
    QUORATE_NAMESPACE: namespace,
    QUORATE_CLUSTER_DOMAIN: domain,
    QUORATE_SCRAPERS: scrapers,
  } = process.env;
  return {
    ...(namespace && { namespace }),
    ...(scrapers && { scrapers: JSON.parse(scrapers) }),
    clusterDomain: domain || 'cluster.local',
    image: ownImage(),
  };
}

/** Quorate's image, which job pods and companions run. */
export const ownImage = (): string => process.env['QUORATE_IMAGE'] ?? `quorate:${version}`;
