import type { ActionTable } from '../../../reconciler/step.ts';
import { backupType } from '../../backup/backup-resource.ts';
import { restoreType } from '../../backup/restore-resource.ts';
import type { Rules } from '../../rules.ts';
import { bindUser, expireUserPassword, generateUserPassword } from '../../tenants/secrets.ts';
import { forResource, recordTenants, reportTenants } from '../../tenants/status.ts';
import { applyBinding } from './binding.ts';
import { rotateCa } from './ca-rotation.ts';
import { changeIssuer, copyCertificate, issueCertificate } from './certificate.ts';
import { recordDisks } from './disks.ts';
import { generatePassword } from './generated-password.ts';
import { setImage } from './image.ts';
import { inheritMetadata } from './inherit-metadata.ts';
import { applyNetworkPolicy, deleteNetworkPolicy } from './network-policy.ts';
import {
  annotatePod,
  applyObject,
  createObject,
  deleteObject,
  growPvc,
  markBootstrapped,
  patchAdopted,
  pointService,
  setLabels,
} from './objects.ts';
import {
  changePassword,
  copySecret,
  createMetricsPassword,
  createPassword,
  keepPassword,
} from './password.ts';
import { rotatePasswords } from './password-rotation.ts';
import { keepPvc, noteStorage, recordVolumes, takePvc } from './pvcs.ts';
import { createRequest } from './requests.ts';
import { resizePod } from './resize.ts';
import { createPod, createVolume, recordRollout, tryPod } from './rollout.ts';
import { recordState } from './state.ts';

/** The steps on Kubernetes objects. An engine adds its own, and can wrap one of these in a precondition. */
export const sharedSteps = (rules: Rules) =>
  ({
    recordNotes: recordState(rules.resource),
    applyService: applyObject,
    pointService,
    applyBudget: applyObject,
    applyEgressPolicy: applyObject,
    deleteEgressPolicy: deleteObject,
    applyNetworkPolicy: applyNetworkPolicy(rules),
    deleteNetworkPolicy: deleteNetworkPolicy(rules),
    inheritMetadata: inheritMetadata(rules),
    createRequest: createRequest([backupType, restoreType]),
    applyBinding: applyBinding(rules),
    bindUser: forResource(bindUser(rules)),
    generateUserPassword: forResource(generateUserPassword),
    expireUserPassword: forResource(expireUserPassword),
    recordTenants: recordTenants(rules),
    reportTenants,
    createPod: createPod(rules),
    tryPod: tryPod(rules),
    recordRollout: recordRollout(rules),
    recordDisks: recordDisks(rules),
    copySecret,
    createClaim: createObject,
    createVolume: createVolume(rules),
    recordVolumes,
    deleteVolume: deleteObject,
    createPassword,
    createMetricsPassword,
    generatePassword,
    changePassword,
    keepPassword,
    issueCertificate,
    rotateCa,
    rotatePasswords,
    copyCertificate,
    changeIssuer: changeIssuer(rules.resource),
    applyCertificate: applyObject,
    setLabels,
    setZone: annotatePod,
    annotatePod,
    noteBegun: markBootstrapped,
    growClaim: growPvc,
    noteStorage,
    takeClaim: takePvc,
    keepClaim: keepPvc,
    setImage: setImage(rules),
    resizePod: resizePod(rules),
    deletePod: deleteObject,
    fencePod: deleteObject,
    deleteClaim: deleteObject,
    deleteService: deleteObject,
    deleteBudget: deleteObject,
    pauseService: patchAdopted,
    restoreService: patchAdopted,
    moveService: patchAdopted,
    retireWorkload: patchAdopted,
    recordRestart: patchAdopted,
    writeEndpoints: patchAdopted,
    applyEndpointSlice: applyObject,
    deleteEndpointSlice: deleteObject,
  }) satisfies ActionTable;

export type SharedActions = ReturnType<typeof sharedSteps>;
