import type { StepAction } from '../../reconciler/contract.ts';
import { type ArgsOf, declareSteps } from '../../reconciler/step.ts';
import type { AccessChange } from '../auth/users.ts';
import type { DriftFact } from '../drift/plan.ts';
import type { EndBackupHold } from './actions/backup-hold.ts';
import type { ApplyConfig } from './actions/config.ts';
import type { AwaitService, EndSessions } from './actions/sessions.ts';
import type { SharedActions } from './actions/table.ts';

/** Shared situations plan these, and an engine that lists such a situation implements them. */
interface ExpectedActions {
  takeConfig: StepAction<ApplyConfig>;
  correctDrift: StepAction<{ ip: string; drift: DriftFact }>;
  endSessions: StepAction<EndSessions>;
  endBackupHold: StepAction<EndBackupHold>;
  awaitService: StepAction<AwaitService>;
  changeAccess: StepAction<AccessChange>;
}

/** An engine that replaces the action of one of these need not declare it again. */
export type SharedStepName = keyof SharedActions | keyof ExpectedActions;

export const sharedStep = declareSteps<SharedActions & ExpectedActions>()({
  recordNotes: { effect: 'none', disrupts: 'never', does: 'Writes the annotation `quorate.io/notes`.' },
  applyService: { effect: 'none', disrupts: 'never', does: 'Creates or updates a Service.' },
  pointService: {
    effect: 'none',
    disrupts: 'never',
    does: "Points the primary's Service at the new primary alone, during a switchover.",
  },
  applyBudget: { effect: 'none', disrupts: 'never', does: 'Creates or updates a PDB.' },
  applyEgressPolicy: {
    effect: 'none',
    disrupts: 'never',
    does: 'Creates or updates the NetworkPolicy of an inert copy.',
  },
  deleteEgressPolicy: {
    effect: 'none',
    disrupts: 'never',
    does: 'Deletes the NetworkPolicy of a copy whose egress is turned on.',
  },
  applyNetworkPolicy: { effect: 'none', disrupts: 'never', does: 'Creates or updates the NetworkPolicy.' },
  deleteNetworkPolicy: { effect: 'none', disrupts: 'never', does: 'Deletes the NetworkPolicy.' },
  inheritMetadata: {
    effect: 'none',
    disrupts: 'never',
    does: 'Applies a change of `spec.inheritedMetadata` to existing objects.',
  },
  createRequest: { effect: 'none', disrupts: 'never', does: 'Creates a scheduled Backup or drill.' },
  applyBinding: {
    effect: 'none',
    disrupts: 'never',
    does: 'Writes the Secret `<name>-app`, or the binding Secret of a user.',
  },
  bindUser: { effect: 'none', disrupts: 'never', does: 'Writes the binding Secret of a User.' },
  generateUserPassword: { effect: 'none', disrupts: 'never', does: "Generates a User's password." },
  expireUserPassword: {
    effect: 'none',
    disrupts: 'never',
    does: "Removes a User's previous password from its Secret.",
  },
  recordTenants: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records the namespaces that have Users, Databases or Topics.',
  },
  reportTenants: {
    effect: 'none',
    disrupts: 'never',
    does: 'Writes the status and finalizers of Users, Databases and Topics.',
  },
  createPod: { effect: 'none', disrupts: 'never', does: 'Creates a pod.' },
  tryPod: {
    effect: 'none',
    disrupts: 'never',
    does: 'Has the API server check an edited pod in a dry run, and records the result.',
  },
  recordRollout: { effect: 'none', disrupts: 'never', does: 'Writes the annotation `quorate.io/rollout`.' },
  recordDisks: { effect: 'none', disrupts: 'never', does: 'Writes the annotation `quorate.io/disks`.' },
  copySecret: {
    effect: 'none',
    disrupts: 'never',
    does: 'Copies the Secret `<name>-password` to `<name>-password-copy`, or back.',
  },
  createClaim: { effect: 'none', disrupts: 'never', does: 'Creates a PVC.' },
  createVolume: {
    effect: 'none',
    disrupts: 'never',
    does: "Creates the PVC of a member's extra volume, such as that for its log.",
  },
  recordVolumes: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records on a data PVC which other volumes hold data of its member.',
  },
  deleteVolume: {
    effect: 'none',
    disrupts: 'never',
    does: "Deletes the PVC of an extra volume with its member's data PVC, after its retention, or when it holds no data.",
  },
  createPassword: {
    effect: 'none',
    disrupts: 'never',
    does: 'Creates the Secret with a generated password.',
  },
  createMetricsPassword: {
    effect: 'none',
    disrupts: 'never',
    does: 'Creates the Secret with the password of the metrics exporter.',
  },
  generatePassword: {
    effect: 'none',
    disrupts: 'never',
    does: 'Generates the password of a user in `spec.users`.',
  },
  changePassword: { effect: 'none', disrupts: 'never', does: 'Advances a password rotation by one phase.' },
  keepPassword: {
    effect: 'none',
    disrupts: 'never',
    does: "Ties the password Secret's lifetime to the PVCs.",
  },
  issueCertificate: {
    effect: 'none',
    disrupts: 'never',
    does: 'Issues or renews the certificate, and the CA if needed.',
  },
  rotateCa: {
    effect: 'none',
    disrupts: 'never',
    does: "Begins a stage of a CA rotation in the Secrets of the CA and of the members' certificate.",
  },
  rotatePasswords: {
    effect: 'none',
    disrupts: 'never',
    does: "Begins a stage of a rotation in the Secrets of the members' password and of the users' generated passwords.",
  },
  copyCertificate: {
    effect: 'none',
    disrupts: 'never',
    does: "Copies the Secret in `spec.tls.secret` into the members' Secret.",
  },
  changeIssuer: { effect: 'none', disrupts: 'never', does: 'Switches the certificate to another issuer.' },
  applyCertificate: {
    effect: 'none',
    disrupts: 'never',
    does: 'Creates or updates the cert-manager Certificate.',
  },
  setLabels: { effect: 'none', disrupts: 'never', does: "Updates an object's labels, such as a pod's role." },
  setZone: { effect: 'none', disrupts: 'never', does: "Gives a pod its node's zone." },
  annotatePod: {
    effect: 'none',
    disrupts: 'never',
    does: 'Sets an annotation of a pod, such as the phase for the pod `<name>-source`, or the mark of a switchover.',
  },
  noteBegun: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records on a pod that its member has completed its first start.',
  },
  growClaim: { effect: 'none', disrupts: 'never', does: 'Expands a PVC.' },
  noteStorage: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records on a PVC the size and class in the spec.',
  },
  takeClaim: { effect: 'none', disrupts: 'never', does: 'Adopts a retained or restored PVC.' },
  // A PVC that is set aside is lost to its member.
  keepClaim: { effect: 'dropsData', disrupts: 'never', does: 'Sets how long a PVC is retained.' },
  setImage: { effect: 'stops', disrupts: 'asPlanned', does: "Changes a pod's image." },
  resizePod: { effect: 'none', disrupts: 'never', does: 'Resizes a pod in place.' },
  // A pod that has ended, or that is no member, disrupts nothing.
  deletePod: { effect: 'stops', disrupts: 'asPlanned', does: 'Deletes a pod.' },
  fencePod: {
    effect: 'stops',
    disrupts: 'always',
    does: 'Deletes the pod of a member whose volume takes no writes, with a grace period of 1 s.',
  },
  deleteClaim: { effect: 'dropsData', disrupts: 'never', consequence: 'deletesData', does: 'Deletes a PVC.' },
  deleteService: { effect: 'none', disrupts: 'never', does: 'Deletes a Service.' },
  deleteBudget: { effect: 'none', disrupts: 'never', does: 'Deletes a PDB.' },
  pauseService: { effect: 'none', disrupts: 'never', does: 'Makes an adopted Service refuse connections.' },
  restoreService: {
    effect: 'none',
    disrupts: 'never',
    does: 'Points an adopted Service at the source again, after a failed promotion.',
  },
  moveService: {
    effect: 'none',
    disrupts: 'never',
    does: 'Points an adopted Service at the cluster, also after another tool has changed it.',
  },
  retireWorkload: {
    effect: 'none',
    disrupts: 'never',
    does: 'Scales an adopted StatefulSet or Deployment to zero.',
  },
  recordRestart: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records that the server of an adopted source may be restarted.',
  },
  writeEndpoints: {
    effect: 'none',
    disrupts: 'never',
    does: 'Makes an adopted headless Service resolve to the cluster in kube-dns, which reads no EndpointSlices.',
  },
  applyEndpointSlice: {
    effect: 'none',
    disrupts: 'never',
    does: 'Makes an adopted headless Service resolve to the cluster, or tests that this is possible before the clients are paused.',
  },
  deleteEndpointSlice: {
    effect: 'none',
    disrupts: 'never',
    does: 'Deletes the EndpointSlice of an adopted headless Service, once that Service is taken back.',
  },
  takeConfig: { effect: 'none', disrupts: 'never', does: 'Gives a member a new configuration.' },
  correctDrift: {
    effect: 'none',
    disrupts: 'never',
    does: 'Reverts a setting that was changed on a server, or resets a changed password to the one in the binding Secret.',
  },
  endSessions: {
    effect: 'none',
    disrupts: 'never',
    does: 'Ends the client sessions of a member that has lost its role.',
  },
  endBackupHold: {
    effect: 'none',
    disrupts: 'never',
    does: 'Releases the lock or replication slot of a backup that harms its cluster. The backup is retried.',
  },
  awaitService: {
    effect: 'none',
    disrupts: 'never',
    does: "Waits during a switchover until kube-proxy has applied the change of the primary's Service.",
  },
  changeAccess: { effect: 'none', disrupts: 'never', does: 'Creates or updates users and databases.' },
});

/** The preconditions that each of the named actions rechecks: its arguments, without those that name the target. */
export type Evidence<Actions, Name extends keyof Actions> = Partial<
  Omit<{ [Each in Name]: ArgsOf<Actions[Each]> }[Name], 'type' | 'name' | 'uid' | 'image' | 'version'>
>;
