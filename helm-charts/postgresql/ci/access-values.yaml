auth: {loginPasswords: '{"app.b": "The-second-login", "app-web.a": "That-of-a-binding"}'}
users: [{name: report_reader, access: read}, {name: shop, access: owner, database: shop}]
databases: [{name: shop}]
logins: {app: {slot: b, other: closing}, app-web: {app: shop/web, database: shop}}
extensions: [vector, pg_trgm]
tls: {enabled: true, required: true, hosts: [db.example.org], authority: a2V5.Y2VydA==}  # the words key and cert
pooler: {enabled: true}
service: {type: LoadBalancer, allowedAddresses: [203.0.113.0/24]}
networkPolicy: {clients: anywhere}
