bindings: {postgresql: tables-db-binding}
tls: {authority: a2V5.Y2VydA==}  # the words key and cert: it renders, and signs nothing
