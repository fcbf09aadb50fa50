publicUrl: http://127.0.0.1:8000
database: {url: "postgresql://anywhere:secret@db:5432/anywhere"}
redis: {url: "redis://:secret@valkey:6379/0"}
image: {registry: registry.example.com}
