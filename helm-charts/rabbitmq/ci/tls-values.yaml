tls: {enabled: true, hosts: [queue.example.org]}
