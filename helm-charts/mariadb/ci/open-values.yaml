networkPolicy: {enabled: false}
service: {type: NodePort}
