networkPolicy: {enabled: false}
service: {type: LoadBalancer}
persistence: {enabled: true, storageClass: fast}
