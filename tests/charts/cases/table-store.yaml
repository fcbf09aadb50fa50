fixed: {auth: {secretAccessKey: "b123456789012345678901234567890123456789", adminPassword: The-same-every-time}}
alike: [server]
restarts:
  - {auth: {adminPassword: Another-password}}
  - {auth: {secretAccessKey: a123456789012345678901234567890123456789}}
  - {poolSize: 22}
  - {bindings: {postgresql: restored-binding}}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {service: {type: NodePort}}
refused:
  - {case: no database, values: {bindings: {postgresql: ""}}, words: needs bindings.postgresql}
  - {case: bound to itself, values: {bindings: {postgresql: shop-binding}}, words: is this service's own Secret}
  - {case: a quote in the database, values: {database: "a'b"}, words: /database}
  - {case: a quote in the region, values: {region: 'a"b'}, words: /region}
  - {case: a short key, values: {auth: {secretAccessKey: short}}, words: /auth/secretAccessKey}
  - {case: a pool below the server's least, values: {poolSize: 9}, words: minimum}
  - {case: two servers, values: {replicas: 2}, words: "'replicas' not allowed"}
