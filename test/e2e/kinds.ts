import { engines } from '../../libs/engines/index.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';

export const clusterTypes = engines.map(({ resource }) => resourceTypeOf(resource));

/** The same as kubectl resource names, which are also the CRD names. */
export const clusterKinds = clusterTypes.map(({ plural, group }) => `${plural}.${group}`);
