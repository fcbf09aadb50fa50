tls: {enabled: true, authority: a2V5.Y2VydA==}  # the words key and cert
metrics: {enabled: true}
