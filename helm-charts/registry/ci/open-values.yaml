networkPolicy: {enabled: false}
service: {type: LoadBalancer}
