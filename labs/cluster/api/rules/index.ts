/**
 * Columns, defaults and validation of the kinds that load on demand.
 *
 * A kind in `../kinds/` names a module, which exports `kindRules`. This file is the module
 * `more-kinds`; StatefulSets and the storage kinds have their own.
 *
 * Source: pkg/apis/GROUP/validation, pkg/apis/GROUP/v1/defaults.go, pkg/printers/internalversion
 */
import {
  bindingRules,
  mutatingPolicyRules,
  validatingPolicyRules,
  webhookRules,
} from './admission-registration.ts';
import * as csi from './csi.ts';
import * as devices from './devices.ts';
import { flowSchemaRules, priorityLevelRules } from './flow-control.ts';
import { limitRangeRules } from './limit-range.ts';
import { ingressClassRules, ingressRules, networkPolicyRules } from './networking.ts';
import { defineRules, fieldColumn } from './paths.ts';
import { podTemplateRules, replicationControllerRules } from './pod-templates.ts';
import { resourceQuotaRules } from './resource-quota.ts';

export const kindRules = {
  CSIDriver: csi.csiDriverRules,
  CSINode: csi.csiNodeRules,
  CSIStorageCapacity: csi.storageCapacityRules,
  DeviceClass: devices.deviceClassRules,
  FlowSchema: flowSchemaRules,
  Ingress: ingressRules,
  IngressClass: ingressClassRules,
  LimitRange: limitRangeRules,
  MutatingAdmissionPolicy: mutatingPolicyRules,
  MutatingAdmissionPolicyBinding: bindingRules(),
  MutatingWebhookConfiguration: webhookRules({ 'webhooks[].reinvocationPolicy': 'Never' }),
  NetworkPolicy: networkPolicyRules,
  PodTemplate: podTemplateRules,
  PriorityLevelConfiguration: priorityLevelRules,
  ReplicationController: replicationControllerRules,
  ResourceClaim: devices.resourceClaimRules,
  ResourceClaimTemplate: devices.resourceClaimTemplateRules,
  ResourceQuota: resourceQuotaRules,
  ResourceSlice: devices.resourceSliceRules,
  RuntimeClass: defineRules(
    { columns: [fieldColumn('Handler', 'handler')], required: ['handler'] },
    { hasGeneration: false },
  ),
  ValidatingAdmissionPolicy: validatingPolicyRules,
  ValidatingAdmissionPolicyBinding: bindingRules('spec.validationActions'),
  ValidatingWebhookConfiguration: webhookRules(),
  VolumeAttachment: csi.volumeAttachmentRules,
  VolumeAttributesClass: csi.volumeAttributesClassRules,
};
