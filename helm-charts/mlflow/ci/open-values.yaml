service: {type: LoadBalancer}
networkPolicy: {enabled: false}
metrics: {enabled: false}
fullnameOverride: tracking
