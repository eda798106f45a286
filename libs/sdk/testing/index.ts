/** For an engine's tests. Unstable, and not in the npm package. */

export { type KubeObject, resourceTypes } from '../../kube/object.ts';
export { passwordSecretName } from '../../members/auth/password.ts';
export { simulatedNode } from '../../members/simulator/node.ts';
export { renewals } from '../../members/testing/certificate-renewal.ts';
export { defaultHistory, runsAsAsked } from '../../members/testing/default-history.ts';
export { key } from '../../members/testing/faults.ts';
export {
  defaultPath,
  type ImageRecipe,
  javaHome,
  javaPackage,
  linkJava,
} from '../../members/testing/image-recipe.ts';
export { runInContainer } from '../../members/testing/in-container.ts';
export { testInterruptions } from '../../members/testing/interruptions.ts';
export { assertIssuedByAnother } from '../../members/testing/issuer.ts';
export type { HistoryOptions } from '../../members/testing/random-histories.ts';
export { runHistories } from '../../members/testing/random-histories.ts';
export { scenarioWith } from '../../members/testing/scenario.ts';
export { assertInTime, assertReturnsWithTls } from '../../members/testing/tls-migration.ts';
export type { Engine } from '../../reconciler/contract.ts';
