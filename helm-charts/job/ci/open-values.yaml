networkPolicy: {enabled: false}
fullnameOverride: reports
arguments: [python, --version]
timeoutSeconds: 0
