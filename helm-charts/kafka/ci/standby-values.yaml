standby: {allowed: true, follow: true, source: {host: kafka.example.org}}
