tls: {enabled: true, required: true, hosts: [db.example.com]}
