replicas: 3
networkPolicy: {enabled: false}
fullnameOverride: events
