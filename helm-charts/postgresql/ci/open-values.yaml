replicas: 2
service: {type: LoadBalancer}
networkPolicy: {enabled: false}
fullnameOverride: orders-db
upgrade: {from: "17.12"}
