# SPDX-License-Identifier: Apache-2.0
# An invented Pod that runs, for bench_objects. It has no owner, so its manifest is printed.
apiVersion: v1
kind: Pod
metadata:
  {name: pod-0000000, namespace: team-0000000, uid: 0b9d6c52-31f7-4e0a-8a55-7c2f1d9e4b36, creationTimestamp: '2026-01-31T10:00:00Z',
    labels: {app: web, team: red, pod-template-hash: 6b7f9d5c48}, managedFields: [{manager: kube-controller-manager,
        operation: Update, apiVersion: v1, time: '2026-01-31T10:00:00Z', fieldsType: FieldsV1, fieldsV1: {
          'f:metadata': {'f:labels': {.: {}, 'f:app': {}, 'f:team': {}, 'f:pod-template-hash': {}}}, 'f:spec': {
            'f:containers': {'k:{"name":"web"}': {.: {}, 'f:env': {.: {}, 'k:{"name":"MODE"}': {.: {}, 'f:name': {},
                    'f:value': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:ports': {
                  .: {}, 'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}}}, 'f:readinessProbe': {
                  .: {}, 'f:failureThreshold': {}, 'f:httpGet': {.: {}, 'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}},
                'f:resources': {.: {}, 'f:limits': {.: {}, 'f:cpu': {}, 'f:memory': {}}, 'f:requests': {
                    .: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}},
              'k:{"name":"proxy"}': {.: {}, 'f:env': {.: {}, 'k:{"name":"MODE"}': {.: {}, 'f:name': {},
                    'f:value': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:ports': {
                  .: {}, 'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}}}, 'f:readinessProbe': {
                  .: {}, 'f:failureThreshold': {}, 'f:httpGet': {.: {}, 'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}},
                'f:resources': {.: {}, 'f:limits': {.: {}, 'f:cpu': {}, 'f:memory': {}}, 'f:requests': {
                    .: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}}}},
      {manager: kubelet, operation: Update, subresource: status, apiVersion: v1, time: '2026-01-31T10:00:00Z',
        fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Initialized"}': {.: {},
                'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {
                .: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}},
              'k:{"type":"ContainersReady"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {},
                'f:status': {}, 'f:type': {}}}, 'f:containerStatuses': {}, 'f:phase': {}, 'f:podIP': {}}}}]}
spec:
  {containers: [{name: web, image: 'web:1.10', imagePullPolicy: IfNotPresent, env: [{name: MODE, value: production},
          {name: WORD, valueFrom: {secretKeyRef: {name: login, key: password}}}], ports: [{name: http, containerPort: 8080,
            protocol: TCP}], readinessProbe: {httpGet: {path: /ready, port: http, scheme: HTTP}, periodSeconds: 10,
          failureThreshold: 3}, resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: '1', memory: 1Gi}},
        volumeMounts: [{name: settings, mountPath: /etc/web, readOnly: true}], terminationMessagePath: /dev/termination-log},
      {name: proxy, image: 'proxy:2.4', env: [{name: MODE, value: production}, {name: WORD, valueFrom: {
              secretKeyRef: {name: login, key: password}}}], readinessProbe: {httpGet: {path: /ready, port: http,
            scheme: HTTP}, periodSeconds: 10, failureThreshold: 3}, resources: {requests: {cpu: 100m, memory: 128Mi},
          limits: {cpu: '1', memory: 1Gi}}, volumeMounts: [{name: settings, mountPath: /etc/web, readOnly: true}]}],
    volumes: [{name: settings, configMap: {name: settings, defaultMode: 420}}], dnsPolicy: ClusterFirst,
    nodeName: node-17, restartPolicy: Always, schedulerName: default-scheduler, serviceAccountName: default,
    tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 300},
      {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
status:
  {phase: Running, podIP: 10.244.17.23, startTime: '2026-01-31T10:00:00Z', conditions: [{type: Initialized,
        status: 'True', lastTransitionTime: '2026-01-31T10:00:00Z'}, {type: Ready, status: 'True', lastTransitionTime: '2026-01-31T10:00:00Z'},
      {type: ContainersReady, status: 'True', lastTransitionTime: '2026-01-31T10:00:00Z'}], containerStatuses: [
      {name: web, ready: true, restartCount: 0, state: {running: {startedAt: '2026-01-31T10:00:00Z'}}, image: 'web:1.10',
        imageID: 'sha256:5f0c1e7a9b3d4c62a8e17f90b4d5c3e2a1f6978d0c4b5a6e7f8091a2b3c4d5e6', containerID: 'containerd://9a8b7c6d5e4f30211203f4e5d6c7b8a99a8b7c6d5e4f30211203f4e5d6c7b8a9',
        resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: '1', memory: 1Gi}}}, {name: proxy,
        ready: true, restartCount: 2, state: {running: {startedAt: '2026-01-31T10:00:00Z'}}, image: 'proxy:2.4',
        imageID: 'sha256:5f0c1e7a9b3d4c62a8e17f90b4d5c3e2a1f6978d0c4b5a6e7f8091a2b3c4d5e6', containerID: 'containerd://9a8b7c6d5e4f30211203f4e5d6c7b8a99a8b7c6d5e4f30211203f4e5d6c7b8a9',
        resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: '1', memory: 1Gi}}}]}
