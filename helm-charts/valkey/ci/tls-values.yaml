replicas: 3
auth: {loginPasswords: '{"default.b": "The-second-login"}'}
logins: {default: {slot: b, other: closing}}
tls: {enabled: true, required: true, authority: a2V5.Y2VydA==}  # the words key and cert
service: {type: LoadBalancer, allowedAddresses: [203.0.113.0/24]}
networkPolicy: {clients: anywhere}
