apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: websites.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Website
    plural: websites
    shortNames: [site]
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Replicas, type: integer, jsonPath: .spec.replicas }
        - { name: Ready, type: integer, jsonPath: .status.readyReplicas }
        - { name: Message, type: string, jsonPath: .spec.message }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          description: A web server that answers every request with one message.
          type: object
          required: [spec]
          properties:
            spec:
              description: The desired state, written by the user.
              type: object
              required: [message]
              properties:
                message:
                  description: The text to serve.
                  type: string
                  minLength: 1
                replicas:
                  description: How many pods to run.
                  type: integer
                  minimum: 0
                  maximum: 5
                  default: 1
            status:
              description: The observed state, written by the operator.
              type: object
              properties:
                readyReplicas:
                  description: How many pods are ready.
                  type: integer
                observedGeneration:
                  description: The metadata.generation that this status describes.
                  type: integer
                lastUpdateTime:
                  description: When the status last changed. Optional.
                  type: string
                  format: date-time
