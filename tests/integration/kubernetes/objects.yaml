# SPDX-License-Identifier: Apache-2.0
# One object or more of each kind that Kubernetes does not make by itself. All of it is invented, and no address in it
# is ever dialled. Fields that a release does not know are dropped, since the test applies this without validation.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: red}, annotations: {since: "2026-01-31"}}}
- {apiVersion: v1, kind: Namespace, metadata: {name: other}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: other}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: gadgets.example.org}
  spec:
    group: example.org
    scope: Namespaced
    names: {plural: gadgets, kind: Gadget, shortNames: [gd]}
    versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: [{name: Teeth, type: integer, jsonPath: .spec.teeth}]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [teeth]
              x-kubernetes-validations: [{rule: self.teeth != 13}]
              properties:
                teeth: {type: integer, minimum: 0, maximum: 99.5}
                colour: {type: string, default: "no", enum: ["no", red]}
                tags: {type: array, items: {type: string}}
                notes: {type: object, additionalProperties: {type: string}}
                rest: {type: object, x-kubernetes-preserve-unknown-fields: true}

# The namespace that is deleted and restored
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: till, namespace: shop}, automountServiceAccountToken: false}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: settings, namespace: shop}
  data: {yes-or-no: "no", octal: "010", time: "12:30", empty: "", lines: "a: b\n  c \n\n", wide: "grüße 你好\t#"}
  binaryData: {bytes: AP8KDQ==}
- {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: invented-for-the-test}}
- {apiVersion: v1, kind: Secret, metadata: {name: sealed, namespace: shop}, immutable: true, data: {bytes: AP8KDQ==}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    strategy: {rollingUpdate: {maxSurge: 50%, maxUnavailable: 0}}
    template:
      metadata: {labels: {app: web}}
      spec: &pod
        serviceAccountName: till
        tolerations: [{operator: Exists}] # the Node is not ready
        volumes: [{name: settings, configMap: {name: settings}}]
        containers: &containers
        - name: main
          image: web:1.10
          env: [{name: DEBUG, value: "off"}, {name: WORD, valueFrom: {secretKeyRef: {name: login, key: password}}}]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {port: http}}
          resources: {requests: {cpu: 250m}, limits: {cpu: "1", memory: 1Gi}}
          securityContext: {runAsUser: 0, privileged: false}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: *pod}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent, namespace: shop}
  spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: *pod}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: migrate, namespace: shop}
  spec: &job {template: {spec: {restartPolicy: Never, containers: *containers}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: report, namespace: shop},
   spec: {schedule: 0 3 29 2 *, jobTemplate: {spec: *job}}}
- {apiVersion: v1, kind: Pod, metadata: {name: alone, namespace: shop}, spec: *pod}
- {apiVersion: v1, kind: PodTemplate, metadata: {name: plain, namespace: shop}, template: {spec: *pod}}
- {apiVersion: v1, kind: ReplicationController, metadata: {name: old, namespace: shop},
   spec: {replicas: 0, template: {metadata: {labels: {app: old}}, spec: *pod}}}
- {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop},
   spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: http, nodePort: 30080}]}}
- {apiVersion: v1, kind: Service, metadata: {name: db, namespace: shop},
   spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: v1, kind: Service, metadata: {name: outside, namespace: shop}, spec: {ports: [{port: 25}]}}
- {apiVersion: v1, kind: Endpoints, metadata: {name: outside, namespace: shop},
   subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 25}]}]}
- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: shop},
   spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed, namespace: shop},
   spec: {podSelector: {}, ingress: [{}]}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},
   spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop},
   spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: look, namespace: shop},
   rules: [{apiGroups: [""], resources: ["*"], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: look, namespace: shop},
   roleRef: {kind: Role, name: look}, subjects: [{kind: ServiceAccount, name: till}]}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: share, namespace: shop}, spec: {hard: {count/gadgets.example.org: "9"}}}
- {apiVersion: v1, kind: Event, metadata: {name: web.1, namespace: shop}, reason: Pulled,
   involvedObject: {kind: Pod, name: web, namespace: shop}}

# Another namespace, which stays
- {apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: other, finalizers: [example.org/keep]}}
- {apiVersion: v1, kind: LimitRange, metadata: {name: small, namespace: other},
   spec: {limits: [{type: Container, max: {memory: 1500Mi}}]}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: chair, namespace: other},
   spec: {holderIdentity: one, renewTime: "2026-01-31T10:00:00.120000Z"}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: room, namespace: other},
   storageClassName: quick, capacity: 2Ti}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: card, namespace: other},
   spec: &claim {devices: {requests: [{name: one, exactly: {deviceClassName: card}}]}}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: card, namespace: other}, spec: {spec: *claim}}

# Of the whole cluster
- {apiVersion: v1, kind: Node, metadata: {name: one}, status: {capacity: {cpu: "4"}, daemonEndpoints: {kubeletEndpoint: {Port: 1}}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
   spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], csi: {driver: disks.example.org, volumeHandle: d1}}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: quick}, provisioner: disks.example.org}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disks.example.org}, spec: {}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: one}, spec: {drivers: [{name: disks.example.org, nodeID: n1}]}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: disk},
   spec: {attacher: disks.example.org, nodeName: one, source: {persistentVolumeName: disk}}}
- {apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: silver},
   driverName: disks.example.org, parameters: {speed: "300"}}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: door}, spec: {controller: example.org/door}}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: boxed}, handler: box, overhead: {podFixed: {cpu: 10m}}}
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: card}, spec: {}}
- {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: cards},
   spec: {driver: cards.example.org, nodeName: one, pool: {name: one, resourceSliceCount: 1},
          devices: [{name: first, attributes: {slots: {int: 0}}, capacity: {memory: {value: 8Gi}}}]}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: idle}
  webhooks: &webhooks # without rules, so that nothing is sent to it
  - {name: idle.example.org, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://127.0.0.1:1"}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: idle}, webhooks: *webhooks}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: all},
   spec: {validations: [{expression: "true"}],
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [nodes]}]}}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: all},
   spec: {policyName: all, validationActions: [Audit]}}
