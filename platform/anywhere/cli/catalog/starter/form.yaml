# The kit has fields for its own values. Describe yours here, and run `anywhere catalog generate`.
title: STARTER
properties:
  replicas: {enum: [1]}
  users: null                  # null leaves a block of the kit out
  logins: null
  tls: null
  metrics: null
