# The EncryptionConfiguration of the playground. Its keys are invented and public: never use them.
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aesgcm:
          keys:
            - name: key2
              secret: cGxheWdyb3VuZCBrZXkgMiwgbm90IGEgc2VjcmV0Li4=
      - aescbc:
          keys:
            - name: key1
              secret: cGxheWdyb3VuZCBrZXkgMSwgbm90IGEgc2VjcmV0Li4=
      - identity: {}
