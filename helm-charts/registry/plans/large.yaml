# For the large images of notebooks and models.
resources: {cpu: "1", memory: 1Gi}
persistence: {size: 500Gi}
metrics: {enabled: true}
