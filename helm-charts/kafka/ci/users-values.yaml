replicas: 3
controllers: 0
users:
  - {name: shop, topics: [orders, "clicks*"], may: [read, write], groups: [shop], transactions: ["shop-*"]}
  - {name: audit, topics: [orders], may: [read]}
topics: {declared: [{name: orders, partitions: 6}]}
