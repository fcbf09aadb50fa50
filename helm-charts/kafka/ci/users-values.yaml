replicas: 3
controllers: 0
users:
  - {name: shop, topics: [orders, "clicks*"], may: [read, write], groups: [shop], transactions: ["shop-*"]}
  - {name: audit, topics: [orders], may: [read]}
topics: {declared: [{name: orders, partitions: 6}]}
logins: {app: {slot: b, other: closing}, shop: {other: opening}, app-web: {app: web/web}}
tls: {enabled: true, required: true, requiredInside: true}
service: {type: LoadBalancer, allowedAddresses: [203.0.113.0/24]}
