metrics: {enabled: false}
networkPolicy: {enabled: false}
service: {type: LoadBalancer}
